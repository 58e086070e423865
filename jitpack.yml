jdk:
  - openjdk25
install:
  - ./mvnw -B -Dmaven.test.skip install
