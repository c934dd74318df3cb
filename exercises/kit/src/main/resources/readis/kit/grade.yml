# Grades the week in week.txt at each push, with the jars of this handout. See docs/weeks.md.
name: grade

on:
  push:
    # The work may be in any folder or zip.
    paths: ['tiny/**', 'exercises/*/src/**', '**.[Jj][Aa][Vv][Aa]', '**.[Zz][Ii][Pp]', '[Ww][Ee][Ee][Kk]*']
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: grade-${{ github.ref }}
  cancel-in-progress: true

jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # A shared runner is slower than a laptop: twice the time for each task.
      - run: sh readis grade --week --results cards
        env:
          READIS_GRADE_PATIENCE: 2
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: cards
          path: cards
