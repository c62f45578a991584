# Installer configuration, used by `npm run dist`.
# electron/desktop/run.ts repeats this ID.
appId: example.printraft.desktop
productName: PrintRaft
copyright: Copyright © 2026 The PrintRaft authors
directories:
  output: dist/packages
  buildResources: build/package
extraMetadata:
  main: dist/node/packaged.mjs
  author: The PrintRaft authors <authors@printraft.example>
  homepage: https://printraft.example/
# `npm run dist -- --feed URL` sets the update feed.
publish: null
artifactName: PrintRaft-${version}-${os}-${arch}.${ext}
asar: true
# Deep links for invitations. On Windows, installer.nsh registers the scheme.
protocols:
  - name: PrintRaft invitation
    schemes: [printraft]
beforeBuild: ./build/package/hooks.mjs
afterExtract: ./build/package/hooks.mjs

# All dependencies are bundled. build/package/packed.desktop.test.ts checks this list.
files:
  - package.json
  - dist/node/{main,main-*,worker-script-*,preload,scheme}.cjs
  - dist/node/packaged.mjs
  - dist/node/readers/*
  - dist/desktop/icons/tray-*.png
  - dist/desktop/icons/app/*.png
  - dist/renderer/**
extraResources:
  - { from: LICENSE, to: LICENSE.txt }
  - { from: dist/renderer/third-party-notices.txt, to: third-party-notices.txt }

electronFuses:
  # The executable runs only this app: no Node mode, no inspector and no unpacked app next to the asar.
  runAsNode: false
  # Without it, Electron drops NODE_EXTRA_CA_CERTS. A packaged app ignores the NODE_OPTIONS that load code.
  enableNodeOptionsEnvironmentVariable: true
  enableNodeCliInspectArguments: false
  onlyLoadAppFromAsar: true
  # Enforced on Windows and macOS only. On Linux, only root can write to /opt.
  enableEmbeddedAsarIntegrityValidation: true
  grantFileProtocolExtraPrivileges: false
  # The app has no cookies, and this would trigger a keychain prompt.
  enableCookieEncryption: false
  loadBrowserProcessSpecificV8Snapshot: false
  # Flipping a fuse breaks Electron's signature, and Apple silicon runs nothing without one.
  resetAdHocDarwinSignature: true

win:
  icon: dist/desktop/icons/icon.ico
  target:
    - target: nsis
      arch: [x64, arm64]
nsis:
  # Install per machine: the firewall rules require it, and a machine is one workstation.
  oneClick: false
  perMachine: true
  # The updater needs it to run the installer as an administrator.
  packElevateHelper: true
  allowToChangeInstallationDirectory: true
  include: build/package/installer.nsh
  deleteAppDataOnUninstall: false

mac:
  icon: dist/desktop/icons/icon-mac.png
  category: public.app-category.business
  minimumSystemVersion: '13.0'
  target:
    - target: dmg
      arch: [x64, arm64]
    # Updates are installed from the zip.
    - target: zip
      arch: [x64, arm64]
  hardenedRuntime: true
  entitlements: build/package/entitlements.mac.plist
  entitlementsInherit: build/package/entitlements.mac.plist
  extendInfo:
    NSLocalNetworkUsageDescription: PrintRaft keeps the records of your shop the same on all its workstations, which talk to each other and to your printers on the local network.
    NSBonjourServices: [_printraft._tcp, _moonraker._tcp, _octoprint._tcp, _prusalink._tcp]

linux:
  executableName: printraft
  icon: dist/desktop/icons/app
  category: Office
  synopsis: records of a 3D-printing shop
  maintainer: The PrintRaft authors <authors@printraft.example>
  desktop:
    entry:
      # The X11 window class.
      StartupWMClass: printraft
  target: [AppImage, deb, rpm]
appImage:
  # By default, the menu entry always passes --no-sandbox.
  executableArgs: []
# electron-builder's default dependencies lack ALSA and GBM, which Electron links against.
deb:
  depends: [libgtk-3-0, libnotify4, libnss3, libsecret-1-0, libgbm1, libasound2t64 | libasound2, xdg-utils]
  fpm: [build/package/autostart.desktop=/etc/xdg/autostart/printraft.desktop]
rpm:
  depends: [gtk3, libnotify, nss, libsecret, mesa-libgbm, alsa-lib, xdg-utils]
  afterRemove: build/package/rpm-after-remove.sh
  fpm: [build/package/autostart.desktop=/etc/xdg/autostart/printraft.desktop]
