/** Boots systemd on a throwaway overlay of /, with its own processes and no network. */
import { existsSync, readFileSync } from 'node:fs';
import { RunningProcess } from '#electron/test/support/running-process.ts';
import { createOverlayRoot } from './overlay-root.ts';

/** Needs root and Debian's systemd-container. */
export const canBootContainer =
  process.getuid?.() === 0 && ['/usr/bin/systemd-nspawn', '/usr/bin/dpkg'].every((path) => existsSync(path));

/** Installs the binary `$1` as version `$2` of the `nodejs` package, since the host's package may be older or missing. */
const INSTALL_NODE = `
cd "$(mktemp -d)"
install -D "$1" nodejs/usr/bin/node
install -d nodejs/DEBIAN
printf 'Package: nodejs\\nVersion: %s\\nArchitecture: all\\nMaintainer: none\\nDescription: Node.js\\n' "$2" >nodejs/DEBIAN/control
dpkg-deb -Znone --build nodejs
dpkg --force-all --install nodejs.deb
rm -r nodejs nodejs.deb
`;

export type Container = Readonly<{
  /** Runs a shell script as root, with a clean environment as under sudo. Resolves with stdout; rejects on failure. */
  sh: (script: string) => Promise<string>;
  remove: () => Promise<void>;
}>;

/** @param shared a host folder, mounted read-only at /srv */
export async function bootContainer(shared: string): Promise<Container> {
  // systemd empties /tmp when it boots, so it must not see the host's.
  const overlay = await createOverlayRoot({ shareHost: false });
  // Leave out the host's services and disks, and Docker's ban on starting services.
  await overlay.run(['rm', '-rf', '/etc/systemd/system', '/etc/fstab', '/usr/sbin/policy-rc.d']);
  await overlay.run(['sh', '-ec', INSTALL_NODE, 'sh', process.execPath, process.versions.node]);
  const [file = '', ...args] = overlay.enter([
    'systemd-nspawn',
    `--directory=${overlay.path}`,
    `--bind-ro=${shared}:/srv`,
    `--machine=printraft-${process.pid}`,
    ...(existsSync('/run/systemd/system') ? [] : ['--keep-unit']),
    '--register=no',
    '--link-journal=no',
    '--private-network',
    '--boot',
    'systemd.unit=basic.target',
  ]);
  const nspawn = new RunningProcess(file, args);
  const remove = async () => {
    await nspawn.kill('SIGTERM');
    await overlay.remove();
  };
  try {
    await nspawn.waitForOutput(/Reached target.*Basic System/);
    const init = readFileSync(`/proc/${nspawn.pid}/task/${nspawn.pid}/children`, 'utf8').trim();
    const sh = async (script: string) => {
      const command = ['env', '-i', 'PATH=/usr/sbin:/usr/bin', 'HOME=/root', 'sh', '-ec', script];
      const shell = new RunningProcess('nsenter', ['--all', '--target', init, ...command]);
      const { code } = await shell.ended;
      if (code !== 0) throw new Error(`${script}: exit code ${code}\n${shell.stdout}${shell.stderr}`);
      return shell.stdout.trim();
    };
    return { sh, remove };
  } catch (cause) {
    await remove();
    throw cause;
  }
}
