# A tag such as v0.3.0, which has the version of the POM, becomes a release with its files and its images for amd64 and arm64.
# The images are also pushed if the repository's variable IMAGE names them, as HOST/OWNER/gofka.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  files:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Without a cache: nothing that another run has left gets into a release.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - run: .ci/release "${GITHUB_REF_NAME#v}" --image "-Dgofka.url=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - uses: actions/upload-artifact@v7
        with:
          name: release-amd64
          path: target/release
          retention-days: 7

  # The build of the image runs nodes and keeps their classes, so it needs the image's processor.
  arm64:
    needs: files
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: release-amd64
          path: target/release
      - run: .ci/image "${GITHUB_REF_NAME#v}" target/release "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release
          retention-days: 7

  test:
    uses: ./.github/workflows/test.yml

  # The only job that may publish runs none of the repository's code.
  publish:
    needs: [arm64, test]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: release
      - run: sha256sum --check SHA256SUMS
        working-directory: release
      - name: Push the images
        if: vars.IMAGE != ''
        env:
          IMAGE: ${{ vars.IMAGE }}
        run: |
          version=${GITHUB_REF_NAME#v}
          docker login "${IMAGE%%/*}" --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          for processor in amd64 arm64; do
            docker load --input "release/gofka-$version-image-$processor.tar.gz"
            docker tag "gofka:$version" "$IMAGE:$version-$processor"
            docker push "$IMAGE:$version-$processor"
          done
          docker buildx imagetools create --tag "$IMAGE:$version" "$IMAGE:$version-amd64" "$IMAGE:$version-arm64"
      - name: Publish the files
        run: |
          gh release create "$GITHUB_REF_NAME" release/* --repo "$GITHUB_REPOSITORY" --verify-tag --title "Gofka ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
