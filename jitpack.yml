jdk:
  - openjdk17
install:
  - ./mvnw -B -Dmaven.test.skip install
