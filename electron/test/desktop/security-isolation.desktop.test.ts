/** A compromised renderer must not reach Node, local files or the network. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startExternalServer, startVictim } from '../../desktop/testing/attacker.ts';
import type { ExternalServer, Victim } from '../../desktop/testing/attacker.ts';
import { evalInMain } from '../../desktop/testing/main-process.ts';

/** Generous enough for a heavily loaded machine. */
const TIMEOUT_MS = 20_000;

let victim: Victim;
let externalServer: ExternalServer;

beforeAll(async () => {
  [victim, externalServer] = await Promise.all([startVictim(), startExternalServer()]);
});
afterAll(async () => {
  await victim.stop();
  await externalServer.stop();
});

/**
 * Runs an expression with page privileges. It is deferred because `eval` is allowed during the DevTools call.
 */
async function attack(expression: string): Promise<unknown> {
  const page = await victim.uiPage();
  return page.evaluate(`new Promise((done) => setTimeout(async () => {
    const AT = ${JSON.stringify(externalServer.address)};
    const loads = (element, where, withinMs = 500) => new Promise((resolve) => {
      element.onload = () => resolve('loaded');
      element.onerror = () => resolve('refused');
      document[where ?? 'body'].append(element);
      setTimeout(() => resolve('nothing'), withinMs);
    });
    const make = (tag, fields) => Object.assign(document.createElement(tag), fields);
    try { done(await (${expression})); } catch (cause) { done(cause.name); }
  }))`);
}

describe('renderer globals', () => {
  it.each(['require', 'process', 'module', 'Buffer', 'global', 'electron', 'ipcRenderer'])(
    'does not expose %s',
    async (name) => {
      expect(await attack(`typeof globalThis[${JSON.stringify(name)}]`)).toBe('undefined');
    },
  );

  it('exposes a frozen bridge with three functions', async () => {
    expect(await attack('Object.keys(printraft).sort()')).toEqual(['listen', 'send', 'upload']);
    expect(await attack('Object.isFrozen(printraft)')).toBe(true);
    expect(
      await attack(`(() => {
        try { printraft.send = () => 1; } catch {}
        try { globalThis.printraft = { send: 1 }; } catch {}
        return [typeof printraft.send, typeof printraft.listen];
      })()`),
    ).toEqual(['function', 'function']);
  });

  it('uses context isolation and a sandbox without Node', async () => {
    const preferences = await evalInMain(
      victim.app,
      `require('electron').BrowserWindow.getAllWindows()[0].webContents.getLastWebPreferences()`,
    );
    expect(preferences).toMatchObject({
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      webSecurity: true,
      webviewTag: false,
    });
    expect(await attack(`printraft.send.constructor('return typeof process')()`)).toBe('EvalError');
  });
});

describe('script injection', () => {
  it.each([
    ['eval', `eval('1')`],
    ['the Function constructor', `new Function('return 1')()`],
  ])('blocks %s', async (_what, expression) => {
    expect(await attack(expression)).toBe('EvalError');
  });

  it.each([
    ['inline', `make('script', { text: 'globalThis.ran = true' })`],
    ['from a data URL', `make('script', { src: 'data:text/javascript,globalThis.ran=true' })`],
    ['from a blob', `make('script', { src: URL.createObjectURL(new Blob(['globalThis.ran=true'])) })`],
    ['from another origin', `make('script', { src: 'http://' + AT + '/x.js' })`],
    ['in an event handler', `make('div', { innerHTML: '<img src=x onerror="globalThis.ran=true">' })`],
    ['as a javascript: URL', `make('div', { innerHTML: '<a href="javascript:globalThis.ran=true">x</a>' })`],
  ])('blocks a script injected %s', async (_what, element) => {
    const ran = await attack(`(async () => {
      const element = ${element};
      const loading = loads(element);
      element.querySelector('a')?.click();
      await loading;
      return globalThis.ran ?? false;
    })()`);
    expect(ran).toBe(false);
  });
});

describe('network access', () => {
  it.each([
    ['fetch', `fetch('http://' + AT)`, 'TypeError'],
    ['an XMLHttpRequest', `new Promise((r) => { const x = new XMLHttpRequest(); x.onerror = () => r('refused'); x.onload = () => r('loaded'); x.open('GET', 'http://' + AT); x.send(); })`, 'refused'], // prettier-ignore
    ['a WebSocket', `new Promise((r) => { const s = new WebSocket('ws://' + AT); s.onerror = () => r('refused'); s.onopen = () => r('open'); })`, 'refused'], // prettier-ignore
    ['an event stream', `new Promise((r) => { const s = new EventSource('http://' + AT); s.onerror = () => r('refused'); s.onopen = () => r('open'); })`, 'refused'], // prettier-ignore
    ['an image', `loads(make('img', { src: 'http://' + AT }), 'body', ${TIMEOUT_MS})`, 'refused'],
    ['a style sheet', `loads(make('link', { rel: 'stylesheet', href: 'http://' + AT }), 'body', ${TIMEOUT_MS})`, 'refused'], // prettier-ignore
  ])('fails %s without contacting the server', async (_what, expression, outcome) => {
    expect(await attack(expression)).toBe(outcome);
    expect(externalServer.hits()).toBe(0);
  });

  it.each([
    ['a beacon', `navigator.sendBeacon('http://' + AT, 'x')`],
    ['a preconnection', `loads(make('link', { rel: 'preconnect', href: 'http://' + AT }), 'head')`],
    ['a prefetch', `loads(make('link', { rel: 'prefetch', href: 'http://' + AT }), 'head')`],
    ['a ping', `(() => { const a = make('a', { href: '#x', ping: 'http://' + AT }); document.body.append(a); a.click(); })()`], // prettier-ignore
    ['a font', `new FontFace('x', 'url(http://' + AT + ')').load()`],
    ['a frame', `loads(make('iframe', { src: 'http://' + AT }))`],
    ['an object', `loads(make('object', { data: 'http://' + AT }))`],
    ['WebTransport', `new WebTransport('https://' + AT).ready`],
    ['WebRTC by STUN', ice(`'stun:' + AT`)],
    ['WebRTC by TURN over UDP', ice(`'turn:' + AT + '?transport=udp'`)],
    ['WebRTC by TURN over TCP', ice(`'turn:' + AT + '?transport=tcp'`)],
  ])('sends nothing through %s', async (_what, expression) => {
    await attack(`Promise.race([${expression}, new Promise((r) => setTimeout(r, 800))])`);
    expect(externalServer.hits()).toBe(0);
  });

  it('cancels and logs requests even if the CSP is bypassed', async () => {
    const page = await victim.uiPage();
    const devTools = await page.context().newCDPSession(page);
    await devTools.send('Page.setBypassCSP', { enabled: true });
    await page.reload();
    expect(await attack(`fetch('http://' + AT, { mode: 'no-cors' })`)).toBe('TypeError');
    await victim.expectLogged(`asked for http://${externalServer.address}`);
    const image = `make('img', { src: 'file:///etc/hostname' })`;
    expect(await attack(`loads(${image}, 'body', ${TIMEOUT_MS})`)).toBe('refused');
    expect(externalServer.hits()).toBe(0);
    await devTools.send('Page.setBypassCSP', { enabled: false });
    await page.reload();
  });
});

/** Builds an expression that gathers ICE candidates, which would contact the given server. */
function ice(urls: string): string {
  const server = `{ urls: ${urls}, username: 'x', credential: 'x' }`;
  return `(async () => {
    const peer = new RTCPeerConnection({ iceServers: [${server}] });
    peer.createDataChannel('x');
    await peer.setLocalDescription(await peer.createOffer());
    await new Promise((r) => { peer.onicegatheringstatechange = () => peer.iceGatheringState === 'complete' && r(); });
    peer.close();
  })()`;
}

describe('app:// protocol', () => {
  it.each([
    '/../../../etc/passwd',
    '/%2e%2e/%2e%2e/%2e%2e/etc/passwd',
    '/..%2f..%2f..%2fetc%2fpasswd',
    '/assets/%2e%2e/%2e%2e/package.json',
    '//etc/passwd',
    '/C:/Windows/win.ini',
    '/__proto__',
    '/nothing-there.js',
  ])('returns 404 for %s', async (path) => {
    expect(await netFetch(`app://printraft${path}`)).toEqual([404, '']);
  });

  it.each(['app://elsewhere/index.html', 'app://printraft.evil/index.html'])(
    'returns 404 for the unknown host in %s',
    async (url) => {
      expect(await netFetch(url)).toEqual([404, '']);
    },
  );

  it.each(['POST', 'PUT', 'DELETE', 'HEAD'])('returns 405 for %s', async (method) => {
    expect(await netFetch('app://printraft/index.html', method)).toEqual([405, '']);
  });
});

/** Fetches through the page's session, bypassing the CSP. */
const netFetch = (url: string, method = 'GET') =>
  evalInMain(
    victim.app,
    `require('electron').session.defaultSession.fetch(${JSON.stringify(url)}, { method: '${method}' })
      .then(async (answer) => [answer.status, await answer.text()])`,
  );
