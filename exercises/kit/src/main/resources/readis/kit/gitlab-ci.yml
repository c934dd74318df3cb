# Grades the week in week.txt at each push. See docs/weeks.md.
grade:
  image: eclipse-temurin:25-jdk
  interruptible: true
  timeout: 60 minutes
  variables:
    # A shared runner is slower than a laptop: twice the time for each task.
    READIS_GRADE_PATIENCE: '2'
  script:
    - sh readis grade --week --results cards
  artifacts:
    when: always
    paths: [cards]
    reports:
      junit: cards/junit.xml
