# A tag such as v0.3.0, which has the version of the POM, becomes a release with its files, its chart, its images for amd64 and arm64,
# and its packages for each platform. "Release" in CONTRIBUTING.md lists the variables and secrets with which these are also published.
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
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Without a cache: nothing that another run has left gets into a release.
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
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
      - uses: actions/checkout@v7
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

  # jlink makes a runtime for the platform on which it runs.
  packages:
    needs: files
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-python@v7
        with:
          python-version: '3.12'
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/download-artifact@v8
        with:
          name: release-amd64
          path: target/release
      - run: python .ci/pack "$JAVA_HOME" --input target/release
      # Before the examples, whose dependencies could change the files.
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.os }}
          path: target/packages
          retention-days: 7
      - name: Run the Python example
        working-directory: examples/python
        run: |
          python -m pip install --requirement requirements.txt
          python -m pip install --no-index --find-links ../../target/packages gofka
          gofka --version
          python -m pytest
      - name: Run the Node.js example
        working-directory: examples/node
        run: |
          npm ci --ignore-scripts
          npm install --offline --no-save ../../target/packages/gofka-*-npm*.tgz
          npm exec --offline -- gofka --version
          npm test

  test:
    uses: ./.github/workflows/test.yml

  # The jobs that publish run none of the repository's code.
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

  # A platform that fails holds back the packages of all platforms, and nothing else.
  attach:
    needs: [packages, publish]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: packages-*
          path: packages
      - name: Add the packages to the release
        run: |
          # Each platform has also made the two files that are the same for all.
          mkdir all
          for folder in packages/*; do mv "$folder"/* all; done
          (cd all && sha256sum gofka* > SHA256SUMS-packages)
          gh release upload "$GITHUB_REF_NAME" all/* --repo "$GITHUB_REPOSITORY" --clobber

  # The last three jobs wait for the others, because their registries never take a version back.
  npm:
    needs: attach
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions: {}
    env:
      WANTED: ${{ secrets.NPM_TOKEN != '' }}
    steps:
      - uses: actions/download-artifact@v8
        if: env.WANTED == 'true'
        with:
          pattern: packages-*
          path: packages
      - name: Publish the packages
        if: env.WANTED == 'true'
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          registry=$(npm config get registry)
          npm config set "${registry#*:}:_authToken" "$NPM_TOKEN"
          version=${GITHUB_REF_NAME#v}
          if [[ $version = *-* ]]; then tag=next; else tag=latest; fi
          # The package that depends on the others comes last. A second attempt leaves out what is there already.
          for file in ./packages/*/gofka-*-npm-*.tgz ./packages/packages-ubuntu-24.04/gofka-*-npm.tgz; do
            name=$(tar -xzOf "$file" package/package.json | jq --raw-output .name)
            [ "$(npm view "$name@$version" version 2> /dev/null)" = "$version" ] || npm publish "$file" --access public --tag "$tag"
          done

  wheels:
    needs: attach
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions: {}
    env:
      WANTED: ${{ secrets.PYPI_TOKEN != '' }}
    steps:
      - uses: actions/download-artifact@v8
        if: env.WANTED == 'true'
        with:
          pattern: packages-*
          path: packages
      - name: Publish the wheels
        if: env.WANTED == 'true'
        env:
          TWINE_USERNAME: __token__
          TWINE_PASSWORD: ${{ secrets.PYPI_TOKEN }}
        # The wheel without a runtime comes last: pip takes it wherever the platform's wheel is missing.
        run: |
          pipx run twine==6.2.0 upload --non-interactive --skip-existing \
            packages/*/gofka-*-py3-none-*_*.whl packages/packages-ubuntu-24.04/gofka-*-any.whl

  # Maven doesn't sign here, so that its plug-ins can't read the key.
  libraries:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    permissions: {}
    env:
      WANTED: ${{ secrets.MAVEN_GPG_KEY != '' || secrets.MAVEN_PORTAL_TOKEN != '' }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/download-artifact@v8
        if: env.WANTED == 'true'
        with:
          name: release
          path: release
      - name: Sign the libraries
        if: env.WANTED == 'true'
        env:
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}
        run: |
          gpg --batch --import <<< "${MAVEN_GPG_KEY:?Set this secret to sign the libraries.}"
          # Maven Central writes the lists of versions itself. It limits the bytes per month, so it gets the jar for tests only as gofka-testing.
          unzip -q release/gofka-*-maven-repository.zip -x '*/maven-metadata.xml*' 'io/gofka/gofka/*-testing.jar*' -d bundle
          cd bundle
          mapfile -t files < <(find io -type f ! -name '*.md5' ! -name '*.sha[0-9]*')
          for file in "${files[@]}"; do
            gpg --batch --pinentry-mode loopback --passphrase-fd 0 --armor --detach-sign "$file" <<< "$MAVEN_GPG_PASSPHRASE"
          done
          zip -qr ../bundle.zip io
      - name: Publish the libraries
        if: env.WANTED == 'true'
        env:
          MAVEN_PORTAL: ${{ vars.MAVEN_PORTAL }}
          MAVEN_PORTAL_TOKEN: ${{ secrets.MAVEN_PORTAL_TOKEN }}
        run: |
          : "${MAVEN_PORTAL:?Set this variable to publish the libraries.}" "${MAVEN_PORTAL_TOKEN:?Set this secret to publish the libraries.}"
          post() {
            curl --silent --show-error --fail-with-body --request POST --output answer \
              --header "Authorization: Bearer $(printf %s "$MAVEN_PORTAL_TOKEN" | base64 --wrap 0)" \
              "${MAVEN_PORTAL%/}/api/v1/publisher/$1" "${@:2}" || { cat answer; exit 1; }
          }
          post "upload?name=gofka-${GITHUB_REF_NAME#v}&publishingType=AUTOMATIC" --form bundle=@bundle.zip
          deployment=$(< answer)
          # The job's timeout limits this wait.
          while post "status?id=$deployment" --retry 5; do
            jq . answer
            case $(jq --raw-output .deploymentState answer) in
              PUBLISHING | PUBLISHED) break ;;
              PENDING | VALIDATING | VALIDATED) sleep 10 ;;
              *) exit 1 ;;
            esac
          done
