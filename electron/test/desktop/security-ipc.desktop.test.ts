/**
 * Malicious IPC messages. A fully compromised renderer can bypass the bridge, so these tests add a second
 * preload script that sends anything on any channel.
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { until } from '../support/until.ts';
import { startVictim } from '../../desktop/testing/attacker.ts';
import type { Victim } from '../../desktop/testing/attacker.ts';
import { evalInMain } from '../../desktop/testing/main-process.ts';

const RAW = `const { contextBridge, ipcRenderer } = require('electron');
contextBridge.exposeInMainWorld('raw', {
  send: (channel, ...args) => ipcRenderer.send(channel, ...args),
  flood: (count, channel, ...args) => { for (let i = 0; i < count; i += 1) ipcRenderer.send(channel, ...args); },
});`;
const SESSION = `require('electron').session.defaultSession`;
const WINDOW = `require('electron').BrowserWindow.getAllWindows()[0]`;
const IS_LOADED = `!${WINDOW}.webContents.isCrashed() && !${WINDOW}.webContents.isLoading()`;

let victim: Victim;

/** Each test gets its own app, because violation logs and crash reloads are limited per minute. */
beforeEach(async () => {
  victim = await startVictim();
  const file = join(victim.directory, 'raw.cjs');
  await writeFile(file, RAW);
  // The API has a different name before Electron 35.
  await evalInMain(
    victim.app,
    `${SESSION}.registerPreloadScript
      ? ${SESSION}.registerPreloadScript({ type: 'frame', filePath: ${JSON.stringify(file)} })
      : ${SESSION}.setPreloads([${JSON.stringify(file)}])`,
  );
  await (await victim.uiPage()).reload();
});
afterEach(() => victim.stop());

const evaluate = async (expression: string) => (await victim.uiPage()).evaluate(expression);

describe('IPC messages', () => {
  it('rejects and logs invalid payloads without side effects', async () => {
    const long = `'x'.repeat(64 * 1024 + 1)`;
    const invalid = [
      [`viewer:send`, ''],
      [`viewer:send`, `, 1, 'x'`],
      [`viewer:send`, `, 's', {}`],
      [`viewer:send`, `, 's', 'x', 'more'`],
      [`viewer:send`, `, '', 'x'`],
      [`viewer:send`, `, 's', ${long}`],
      [`viewer:send`, `, JSON.parse('{"__proto__":{"polluted":1},"length":2,"0":"s","1":"x"}')`],
      [`viewer:open`, `, null`],
      [`viewer:open`, `, ${long}`],
      [`viewer:taken`, `, 's', -1`],
      [`viewer:taken`, `, 's', NaN`],
      [`viewer:taken`, `, 's', 1.5`],
      [`viewer:taken`, `, 's', '1'`],
    ];
    for (const [channel, args] of invalid) {
      await evaluate(`raw.send('${channel}'${args})`);
      await victim.expectLogged(`sent ${channel} with an invalid payload`);
    }
    expect(await evalInMain(victim.app, '({}).polluted === undefined')).toBe(true);
    await victim.uiPage();
  });

  it('returns errors for malformed, deeply nested or prototype-polluting JSON', async () => {
    const answers = await evaluate(`new Promise((done) => {
      const texts = [
        'no json', '[' .repeat(60_000), '{"a":'.repeat(10_000) + '1' + '}'.repeat(10_000),
        '{"__proto__":{"polluted":1},"id":1}', '{"id":1,"constructor":{"prototype":{"polluted":1}}}', 'null', '1',
      ];
      let answered = 0;
      printraft.listen((text) => { if (text.includes('"error"') && (answered += 1) === texts.length) done(answered); });
      for (const text of texts) printraft.send(text);
      setTimeout(() => done(answered), 20_000);
    })`);
    expect(answers).toBe(7);
    expect(await evalInMain(victim.app, '({}).polluted === undefined')).toBe(true);
    await victim.expectServing();
  });

  it('ignores messages for closed or unknown sessions', async () => {
    const received = await evaluate(`new Promise((done) => {
      raw.send('viewer:open', 'old');
      let errors = 0;
      printraft.listen((text) => {
        // The UI's own requests also arrive in this session, and are refused for another reason.
        if (!text.includes('must be JSON')) return;
        errors += 1;
        // Any replies to the earlier messages would have arrived first.
        setTimeout(() => done(errors), 500);
      });
      raw.send('viewer:send', 'old', 'no json');
      raw.send('viewer:send', 'never', 'no json');
      printraft.send('no json');
    })`);
    expect(received).toBe(1);
    await evaluate(`raw.send('viewer:open', 'mine'); raw.send('viewer:taken', 'mine', 1e12)`);
    await victim.expectLogged('acknowledged data that was never sent');
  });
});

describe('IPC senders', () => {
  it('rejects the app window when it is not showing the UI', async () => {
    await evalInMain(
      victim.app,
      `(() => {
        const window = ${WINDOW};
        window.loadURL('app://error/')
          .then(() => window.webContents.executeJavaScript('printraft.listen(() => 1)'));
      })()`,
    );
    await victim.expectLogged('sent viewer:open from an untrusted frame');
  });

  it('rejects a subframe even at the UI URL', async () => {
    await evalInMain(
      victim.app,
      `(() => {
        const { webContents } = ${WINDOW};
        const senderFrame = { url: webContents.mainFrame.url };
        webContents.ipc.emit('viewer:open', { sender: webContents, senderFrame }, 'mine');
        webContents.ipc.emit('viewer:open', { sender: webContents, senderFrame: null }, 'mine');
      })()`,
    );
    await victim.expectLogged('sent viewer:open from an untrusted frame');
    await victim.expectLogged('sent viewer:open from an untrusted frame');
  });

  it('ignores another window that uses the same preload script', async () => {
    const received = await evalInMain(
      victim.app,
      `(async () => {
        const { app, BrowserWindow } = require('electron');
        const preload = require('node:path').join(app.getAppPath(), 'dist/node/preload.cjs');
        const other = new BrowserWindow({ show: false, webPreferences: { preload, sandbox: true, contextIsolation: true } });
        await other.loadURL('app://error/');
        const heard = await other.webContents.executeJavaScript(\`new Promise((done) => {
          if (typeof printraft !== 'object') done('no bridge to test with');
          printraft.listen(() => done('heard'));
          printraft.send('no json');
          setTimeout(() => done('nothing'), 1_000);
        })\`);
        other.destroy();
        return heard;
      })()`,
    );
    expect(received).toBe('nothing');
    await victim.expectServing();
  });
});

describe('IPC floods', () => {
  it.each([
    ['texts', `'viewer:send', 's', '{}'`],
    ['long texts', `'viewer:send', 's', 'x'.repeat(60_000)`],
    ['sessions', `'viewer:open', 's'`],
    ['messages on an unknown channel', `'nobody:knows', 'x'.repeat(60_000)`],
  ])('kills the renderer after a flood of %s and recovers', async (_what, message) => {
    const before = await memory();
    (await victim.uiPage()).evaluate(`raw.flood(3_000, ${message})`).catch(() => undefined);
    await victim.expectLogged('exceeded its IPC limit');
    await victim.app.waitForOutput(/The renderer process exited/);
    // Connecting too early would attach to the dead page.
    await until('the next page', () => evalInMain(victim.app, IS_LOADED).then(Boolean));
    await victim.uiPage();
    await victim.expectServing();
    expect((await memory()) - before).toBeLessThan(300 * 1024 * 1024);
  });
});

const memory = async () => Number(await evalInMain(victim.app, 'process.memoryUsage().rss'));
