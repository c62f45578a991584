# See docs/development/releasing.md. A manual run on a branch builds and starts the packages without publishing them.
name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

env:
  FEED: ${{ vars.UPDATE_FEED || format('{0}/{1}/releases/latest/download', github.server_url, github.repository) }}
  UPDATE_KEY: ${{ vars.UPDATE_KEY }}

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      all: true

  package:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Check that the tag matches package.json
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - name: Check that the rules are frozen
        if: github.ref_type == 'tag'
        run: npm run golden -- --check-frozen

      - name: Build for Linux
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y rpm xvfb libfuse2t64
          npm run dist -- --linux --feed "$FEED" --update-key "$UPDATE_KEY"
          npm run dist -- headless
      - name: Start the deb
        if: runner.os == 'Linux'
        run: |
          sudo apt-get install -y ./dist/packages/PrintRaft-*.deb
          xvfb-run -a npm run release -- smoke /usr/bin/printraft
          sudo apt-get purge -y printraft
      - name: Start the AppImage
        if: runner.os == 'Linux'
        run: |
          # Chromium's sandbox needs user namespaces, and an AppImage has no AppArmor profile to allow them.
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          xvfb-run -a npm run release -- smoke dist/packages/*.AppImage
      - name: Start the rpm on Fedora
        if: runner.os == 'Linux'
        run: |
          docker run --rm --init --shm-size 1g -v "$PWD:/src" -w /src fedora:latest sh -ec '
            dnf install -y dist/packages/*.rpm nodejs npm xorg-x11-server-Xvfb
            xvfb-run -a npm run release -- smoke /usr/bin/printraft'
      - name: Start the headless tarball
        if: runner.os == 'Linux'
        run: |
          mkdir "$RUNNER_TEMP/headless"
          tar -xf dist/packages/printraft-headless-*.tar.gz -C "$RUNNER_TEMP/headless" --strip-components 1
          cd "$RUNNER_TEMP/headless"
          bin/printraft-node --data data --create 'Smoke test' > /dev/null &
          curl --retry 30 --retry-delay 1 --retry-all-errors http://127.0.0.1:5100/api/v2/health
          bin/printraft status --data data
          kill $!
          wait $!

      - name: Build for Windows
        if: runner.os == 'Windows'
        env:
          WIN_CSC_LINK: ${{ secrets.WIN_CSC_LINK }}
          WIN_CSC_KEY_PASSWORD: ${{ secrets.WIN_CSC_KEY_PASSWORD }}
        run: |
          # A missing secret is an empty string, which electron-builder can mistake for a path.
          [ -n "$WIN_CSC_LINK" ] || unset WIN_CSC_LINK WIN_CSC_KEY_PASSWORD
          npm run dist -- --win --feed "$FEED" --update-key "$UPDATE_KEY"
      - name: Install, start and uninstall on Windows
        if: runner.os == 'Windows'
        shell: pwsh
        run: |
          $app = "$env:ProgramFiles\PrintRaft"
          Start-Process (Get-Item dist\packages\*-win-x64.exe).FullName /S -Wait
          node build/package/smoke.ts "$app\PrintRaft.exe"
          if ($LASTEXITCODE -ne 0) { exit 1 }
          $data = New-Item -Force "$env:LOCALAPPDATA\PrintRaft\shop.json"
          Start-Process "$app\Uninstall PrintRaft.exe" /S -Wait
          if (Test-Path "$app\PrintRaft.exe") { throw 'The app is still installed.' }
          if (-not (Test-Path $data.FullName)) { throw 'Uninstalling deleted the data folder.' }

      - name: Build for macOS
        if: runner.os == 'macOS'
        env:
          CSC_LINK: ${{ secrets.CSC_LINK }}
          CSC_KEY_PASSWORD: ${{ secrets.CSC_KEY_PASSWORD }}
          APPLE_API_KEY_P8: ${{ secrets.APPLE_API_KEY_P8 }}
          APPLE_API_KEY_ID: ${{ secrets.APPLE_API_KEY_ID }}
          APPLE_API_ISSUER: ${{ secrets.APPLE_API_ISSUER }}
        run: |
          [ -n "$CSC_LINK" ] || unset CSC_LINK CSC_KEY_PASSWORD
          if [ -n "$APPLE_API_KEY_P8" ]; then
            export APPLE_API_KEY="$RUNNER_TEMP/notarization.p8"
            printf %s "$APPLE_API_KEY_P8" > "$APPLE_API_KEY"
          fi
          npm run dist -- --mac --feed "$FEED" --update-key "$UPDATE_KEY"
      - name: Start the dmg and the zip
        if: runner.os == 'macOS'
        run: |
          hdiutil attach dist/packages/*-arm64.dmg -nobrowse -mountpoint "$RUNNER_TEMP/dmg"
          ditto -x -k dist/packages/*-arm64.zip "$RUNNER_TEMP/zip"
          for package in dmg zip; do
            npm run release -- smoke "$RUNNER_TEMP/$package/PrintRaft.app/Contents/MacOS/PrintRaft"
          done

      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ runner.os }}
          if-no-files-found: error
          compression-level: 0
          path: |
            dist/packages/PrintRaft-*
            dist/packages/printraft-headless*

  publish:
    if: github.ref_type == 'tag'
    needs: [test, package]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: packages-*
          merge-multiple: true
          path: packages
      - name: Write the checksums
        working-directory: packages
        run: sha256sum -- * > ../SHA256SUMS
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes --prerelease="$PRERELEASE" packages/* SHA256SUMS
