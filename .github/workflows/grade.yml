# Grades what a student pushes, and writes the cards to the job's page. The grader and the tests come from a second checkout
# of the course, so editing them in the student's repository changes nothing. See docs/grading.md.
name: grade

on:
  push:
    paths: ['exercises/*/src/**']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  grade:
    if: >-
      github.event.repository.fork || github.event.repository.private || vars.COURSE_REPOSITORY
      || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          path: student
          fetch-depth: 0
          persist-credentials: false
      - name: Find the course
        id: course
        env:
          GH_TOKEN: ${{ github.token }}
          REPOSITORY: ${{ vars.COURSE_REPOSITORY }}
          REF: ${{ vars.COURSE_REF }}
        run: |
          if [ -z "$REPOSITORY" ]; then
            REPOSITORY=$(gh api "repos/$GITHUB_REPOSITORY" \
              --jq '(.parent // .template_repository) | select(.private == false) | .full_name')
          fi
          if [ -z "$REPOSITORY" ]; then
            REPOSITORY=$GITHUB_REPOSITORY
            REF=${REF:-$(git -C student log -1 --format=%H -- exercises/kit)}
            echo "::warning::COURSE_REPOSITORY is not set, so the tests are those of commit $REF"
          fi
          printf 'repository=%s\nref=%s\n' "$REPOSITORY" "$REF" >>"$GITHUB_OUTPUT"
      - uses: actions/checkout@v5
        with:
          repository: ${{ steps.course.outputs.repository }}
          ref: ${{ steps.course.outputs.ref }}
          token: ${{ secrets.COURSE_TOKEN || github.token }}
          path: course
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25.0.3
          cache: maven
      # A shared runner is slower than a laptop: twice the time for each task.
      - run: course/readis grade --all --submission student --results cards
        env:
          READIS_GRADE_PATIENCE: 2
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: cards
          path: cards
