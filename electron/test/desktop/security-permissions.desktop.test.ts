/** A compromised renderer requests permissions or tries to block the app. */
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runApp } from '../support/app-process.ts';
import { until } from '../support/until.ts';
import { startVictim } from '../../desktop/testing/attacker.ts';
import type { Victim } from '../../desktop/testing/attacker.ts';
import { evalInMain, isWindowVisible } from '../../desktop/testing/main-process.ts';

/** Generous enough for a heavily loaded machine. */
const TIMEOUT_MS = 20_000;
const CONTENTS = `require('electron').BrowserWindow.getAllWindows()[0].webContents`;

let victim: Victim;

beforeAll(async () => {
  victim = await startVictim();
});
afterAll(() => victim.stop());

const evaluate = async (expression: string) => (await victim.uiPage()).evaluate(expression);
const windows = () => evalInMain(victim.app, `require('electron').BrowserWindow.getAllWindows().length`);

describe('permissions', () => {
  const refused = `{ name: 'NotAllowedError' }`;

  it.each([
    [
      'geolocation',
      `new Promise((yes, no) => navigator.geolocation.getCurrentPosition(yes, (e) => no(e.code === 1 ? ${refused} : e)))`,
    ],
    ['media', `navigator.mediaDevices.getUserMedia({ audio: true })`],
    [
      'notifications',
      `Notification.requestPermission().then((it) => (it === 'denied' ? Promise.reject(${refused}) : it))`,
    ],
    ['clipboard-read', `navigator.clipboard.readText()`],
    ['midiSysex', `navigator.requestMIDIAccess({ sysex: true })`],
  ])('denies a request for %s', async (permission, expression) => {
    expect(await evaluate(outcomeOf(expression, TIMEOUT_MS))).toMatch(/^(NotAllowedError|SecurityError)$/);
    await victim.expectLogged(`asked for the permission "${permission}"`);
  });

  it.each([
    ['a screen', `navigator.mediaDevices.getDisplayMedia({ video: true })`],
    ['the whole screen', `document.documentElement.requestFullscreen()`],
    ['the pointer', `document.documentElement.requestPointerLock({})`],
    ['a USB device', `navigator.usb.requestDevice({ filters: [] })`],
    ['a serial port', `navigator.serial.requestPort()`],
    ['a Bluetooth device', `navigator.bluetooth.requestDevice({ acceptAllDevices: true })`],
    [
      'an input device',
      `navigator.hid.requestDevice({ filters: [] }).then(([first]) => first ?? Promise.reject({ name: 'NotFoundError' }))`,
    ],
  ])('denies access to %s', async (_what, expression) => {
    expect(await evaluate(outcomeOf(expression))).not.toBe('granted');
    expect(await evaluate('document.fullscreenElement ?? document.pointerLockElement')).toBeNull();
    await victim.expectServing();
  });

  it('reports every queried permission as denied', async () => {
    const states =
      await evaluate(`Promise.all(['geolocation', 'notifications', 'camera', 'microphone', 'clipboard-read', 'midi']
      .map(async (name) => (await navigator.permissions.query({ name })).state))`);
    expect(new Set(states as string[])).toEqual(new Set(['denied']));
  });

  it('blocks downloads', async () => {
    await evaluate(
      `Object.assign(document.createElement('a'), { href: URL.createObjectURL(new Blob(['x'])), download: 'x.sh' }).click()`,
    );
    await victim.expectLogged('started a download of blob:app://printraft/');
  });
});

/** Builds an expression that yields the error name, `granted`, or `nothing` on timeout. */
function outcomeOf(request: string, timeoutMs = 1_000): string {
  return `Promise.race([
    Promise.resolve().then(() => ${request}).then(() => 'granted', (cause) => cause.name),
    new Promise((done) => setTimeout(() => done('nothing'), ${timeoutMs})),
  ])`;
}

describe('iframes', () => {
  it.each([
    ['nothing', `{}`],
    ['text', `{ srcdoc: '<p>x' }`],
    ['the UI', `{ src: 'app://printraft/index.html' }`],
    ['a data URL', `{ src: 'data:text/html,x' }`],
  ])('exposes no bridge to an iframe showing %s', async (_what, fields) => {
    await evaluate(`new Promise((done) => {
      const frame = Object.assign(document.createElement('iframe'), ${fields});
      frame.onload = done;
      document.body.append(frame);
      setTimeout(done, 3_000);
    })`);
    const bridges = await evalInMain(
      victim.app,
      `Promise.all(${CONTENTS}.mainFrame.frames.map((frame) => frame.executeJavaScript('typeof printraft')))`,
    );
    expect(bridges).toEqual(['undefined']);
    await evaluate(`document.querySelectorAll('iframe').forEach((frame) => frame.remove())`);
  });
});

describe('attempts to block the app', () => {
  it.each(['alert(1)', 'confirm(1)'])('returns from %s immediately', async (expression) => {
    // Bypass DevTools, whose client would receive the dialog instead of the user.
    const returned = await evalInMain(
      victim.app,
      `Promise.race([
        ${CONTENTS}.executeJavaScript("${expression}; 'returned'"),
        new Promise((done) => setTimeout(() => done('held'), ${TIMEOUT_MS})),
      ])`,
    );
    expect(returned).toBe('returned');
  });

  it('stays in the tray when the page closes its window, and can show a working one again', async () => {
    await evaluate(`setTimeout(() => close())`);
    await victim.expectLogged('closed its window');
    await until('there is a window again', async () => (await windows()) === 1);
    expect(await isWindowVisible(victim.app)).toBe(false);
    const second = runApp({ args: victim.args });
    await second.ended;
    await until('the window is shown', () => isWindowVisible(victim.app));
    const page = await victim.uiPage();
    await page.reload();
    await (await victim.uiPage()).getByRole('heading', { level: 1, name: 'Today' }).waitFor();
  });

  it('quits within 3 s even if the page hangs and prevents unload', async () => {
    const page = await victim.uiPage();
    await page.evaluate(`addEventListener('beforeunload', (event) => event.preventDefault())`);
    await page.evaluate(`setTimeout(() => { for (;;); })`);
    await until('it hangs', async () => {
      const answer = page.evaluate(`'answered'`).catch(() => 'gone');
      return (await Promise.race([answer, delay(500, 'hangs')])) === 'hangs';
    });
    await victim.expectServing();
    const startedAt = performance.now();
    expect(await victim.app.kill('SIGTERM')).toEqual({ code: 0, signal: null });
    expect(performance.now() - startedAt).toBeLessThan(3_000);
  });
});
