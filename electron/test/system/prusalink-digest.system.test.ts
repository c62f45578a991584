/** The PrusaLink driver against lighttpd's digest authentication, in front of a simulated printer that has none. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { connectPrusaLink } from '../../printers/drivers/prusalink/prusalink.ts';
import { openDriver, problemOf, testUpload } from '../../printers/drivers/testing/open-driver.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { lacksServer, startRealServer } from '../support/real-server.ts';

async function behindLighttpd() {
  const running = await startSimulatedPrinter('prusalink', { secret: '', tickMs: 0 });
  onTestFinished(() => running.close());
  const server = await startRealServer('lighttpd', async ({ port, dir }) => {
    await writeFile(join(dir, 'users'), 'maker:first\nanna:zwölf Äpfel\n');
    await writeFile(
      join(dir, 'lighttpd.conf'),
      `server.modules = ("mod_auth", "mod_authn_file", "mod_proxy")
       server.bind = "127.0.0.1"
       server.port = ${port}
       server.document-root = "${dir}"
       server.upload-dirs = ("${dir}")
       auth.backend = "plain"
       auth.backend.plain.userfile = "${dir}/users"
       auth.require = ("/" => ("method" => "digest", "realm" => "Printer API", "require" => "valid-user"))
       proxy.server = ("" => (("host" => "127.0.0.1", "port" => ${new URL(running.url).port})))
       proxy.header = ("map-urlpath" => ("/mk4/" => "/"))`,
    );
    return ['-D', '-f', 'lighttpd.conf'];
  });
  return { url: `http://127.0.0.1:${server.port}/mk4`, printer: running.printer };
}

describe.skipIf(lacksServer('lighttpd'))('PrusaLink behind lighttpd', () => {
  it.each(['first', 'anna:zwölf Äpfel'])('runs a print with the secret %s', async (secret) => {
    const { url, printer } = await behindLighttpd();
    const { driver, reported } = await openDriver(connectPrusaLink, { url, secret });
    const name = 'bracket.gcode';
    await driver.upload(testUpload(name));
    await driver.start({ name, plateIndex: 1, trays: [] });
    await driver.controls.pause!();
    await reported({ state: 'paused', file: name });
    await driver.controls.cancel();
    await driver.remove!(name);
    expect(printer.starts).toEqual([{ name, result: 'started' }]);
    expect(printer.files.size).toBe(0);
  });

  it('reports a wrong password', async () => {
    const { url } = await behindLighttpd();
    expect(await problemOf(openDriver(connectPrusaLink, { url, secret: 'mistaken' }))).toBe('wrongKey');
  });
});
