# A tag such as v0.2.0, which has the version of the POM, becomes a release with its files and its image.
# The image is also pushed if the repository's variable IMAGE names it, as HOST/OWNER/gofka.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  files:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Without a cache: nothing that another run has left gets into a release.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - run: ./mvnw -B -Dmaven.test.skip deploy "-Dgofka.url=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - name: Collect the files
        run: |
          version=${GITHUB_REF_NAME#v}
          if [ ! -f "target/gofka-$version.tar.gz" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but $version is not the version in pom.xml."
            exit 1
          fi
          mkdir release
          cp target/gofka.jar "target/gofka-$version.tar.gz" "target/gofka-$version.zip" "target/gofka-client-$version.jar" \
            "target/gofka-$version-testing.jar" release/
          jar --create --no-manifest --file "release/gofka-$version-maven-repository.zip" -C target/repository io
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: release
          retention-days: 7

  test:
    uses: ./.github/workflows/test.yml

  image:
    needs: [files, test]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Build, try and push
        env:
          IMAGE: ${{ vars.IMAGE }}
          TOKEN: ${{ github.token }}
        run: |
          image=${IMAGE:-gofka}:${GITHUB_REF_NAME#v}
          docker build -f docker/Dockerfile -t "$image" --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
          docker run --rm "$image" --version
          docker save --output image.tar "$image"
          gzip --stdout image.tar > "gofka-${GITHUB_REF_NAME#v}-image.tar.gz"
          if [ -n "$IMAGE" ]; then
            docker login "${IMAGE%%/*}" --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
            docker push "$image"
          fi
      - uses: actions/upload-artifact@v4
        with:
          name: release-image
          path: gofka-*-image.tar.gz
          retention-days: 7

  # The only job that may write to the repository runs none of its code.
  publish:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          pattern: release*
          merge-multiple: true
          path: release
      - env:
          GH_TOKEN: ${{ github.token }}
        run: |
          (cd release && sha256sum gofka* > SHA256SUMS)
          gh release create "$GITHUB_REF_NAME" release/* --repo "$GITHUB_REPOSITORY" --verify-tag --title "Gofka ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
