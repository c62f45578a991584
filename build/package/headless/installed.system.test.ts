/** Tests the headless packages under a real systemd, from install to purge. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { runQuietly } from '../../tools/test/run-quietly.ts';
import { bootContainer, canBootContainer } from '../testing/container.ts';

const MAIN = fileURLToPath(new URL('main.ts', import.meta.url));
const INSTALL = 'dpkg -i /srv/printraft-headless_*_all.deb';
const MAIN_PID = 'systemctl show --value -p MainPID printraft';
const AS_NOBODY = 'setpriv --reuid=nobody --regid=nogroup --clear-groups';
const OFFICE = 'printraft --data /root/office';
const PATIENTLY = { timeout: 60_000, interval: 500 };

describe.runIf(canBootContainer)('headless package', () => {
  let output: string;

  beforeAll(async () => {
    output = await mkdtemp(join(tmpdir(), 'printraft-pack-'));
    await runQuietly(process.execPath, [MAIN, '--output', output], 230_000);
  });
  afterAll(() => rm(output, { recursive: true, force: true }));

  async function boot() {
    const { sh, remove } = await bootContainer(output);
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail')
        process.stderr.write(await sh('journalctl -n 60 -u printraft -u office').catch(String));
      await remove();
    });
    return sh;
  }

  it('joins a shop, restarts after an upgrade or a crash, and keeps its data when purged', async () => {
    const sh = await boot();
    await sh('ip link add lan type veth peer name switch; ip address add 10.9.0.1/24 dev lan');
    await sh('ip link set lan up; ip link set switch up');
    await sh(INSTALL);
    // No waiting: the service is ready when dpkg returns.
    expect(await sh('printraft shops')).toContain('No shops found');
    expect(await sh('dpkg --verify printraft-headless | grep -v /usr/share/doc || true')).toBe('');
    expect(await sh('systemd-analyze verify printraft.service 2>&1')).toBe('');
    expect(await sh('systemctl is-enabled printraft')).toBe('enabled');
    expect(await sh('stat -c "%a %U" /var/lib/printraft')).toBe('700 printraft');
    expect(await sh(`cat /proc/$(${MAIN_PID})/status`)).toMatch(/CapBnd:\t0+\n.*NoNewPrivs:\t1/s);
    await expect(sh(`nsenter -m -t $(${MAIN_PID}) touch /var/lib/x`)).rejects.toThrow('Read-only');
    await expect(sh(`${AS_NOBODY} printraft members`)).rejects.toThrow(/exit code 3.*with sudo/s);
    expect(
      await sh(`node -e 'fetch("http://127.0.0.1:5100").then((r) => r.text()).then(console.log)'`),
    ).toContain('<title>');

    await sh(`systemd-run -u office -p Type=notify -p NotifyAccess=all printraft-node --data /root/office \
      --create Northside --name Office --http 127.0.0.1:5101 --link 0.0.0.0:7101`);
    await expect.poll(() => sh('printraft shops'), PATIENTLY).toContain('Northside');
    expect(await sh(`${OFFICE} invite | head -1 | printraft join --always-on --name Pi`)).toContain(
      'Northside',
    );
    expect(await sh(`${OFFICE} members`)).toMatch(/^Pi .* yes /m);
    await sh('printraft printers add --name Lefty --maker Prusa --model MK4S');
    await sh('install -d -o printraft /mnt/usb; printraft backup on --folder /mnt/usb; printraft backup run');
    expect(await sh('find /mnt/usb')).toContain('.zip');
    await sh('systemctl stop office');
    await sh('printraft printers add --name Night --maker Prusa --model MK4S');
    const expectRecords = () =>
      expect.poll(() => sh('printraft printers list'), PATIENTLY).toMatch(/Lefty.*Night/s);

    for (const restart of [INSTALL, 'systemctl kill -s KILL printraft']) {
      const before = await sh(MAIN_PID);
      await sh(restart);
      await expectRecords();
      expect(await sh(MAIN_PID)).not.toBe(before);
    }
    const journal = await sh('journalctl -u printraft');
    expect(journal).toContain('Started');
    expect(journal).not.toContain('Sign in');

    await sh('dpkg -r printraft-headless');
    expect(await sh(MAIN_PID)).toBe('0');
    await sh('dpkg -P printraft-headless');
    expect(await sh('find /etc/systemd /opt /usr/bin -maxdepth 3 -name "printraft*"')).toBe('');
    await sh(INSTALL);
    await expectRecords();

    await sh(`systemctl disable --now printraft; ${INSTALL}`);
    expect(await sh(MAIN_PID)).toBe('0');
  });

  it('installs from the tarball and restores a backup, as the guide describes', async () => {
    const sh = await boot();
    await sh(`tar -xzf /srv/printraft-headless-*.tar.gz -C /opt
      ln -s /opt/printraft-headless/bin/* /usr/bin/
      systemd-sysusers /opt/printraft-headless/systemd/sysusers.conf
      systemctl enable --now /opt/printraft-headless/systemd/printraft.service
      printraft shops create Northside
      printraft printers add --name Lefty --maker Prusa --model MK4S
      printraft backup create /root/shop.zip
      systemctl stop printraft
      mv /var/lib/printraft /var/lib/printraft.old
      install -d -o printraft -g printraft /var/lib/printraft
      install -o printraft -m 600 /root/shop.zip /var/tmp/shop.zip
      systemd-run -u restore --uid printraft -p Type=notify -p NotifyAccess=all \
        printraft-node --data /var/lib/printraft --restore /var/tmp/shop.zip
      systemctl stop restore
      systemctl start printraft`);
    await expect.poll(() => sh('printraft printers list'), PATIENTLY).toContain('Lefty');
  });
});
