/** A compromised renderer tries to navigate away or open another window. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { until } from '../support/until.ts';
import { startVictim } from '../../desktop/testing/attacker.ts';
import type { Victim } from '../../desktop/testing/attacker.ts';
import { evalInMain } from '../../desktop/testing/main-process.ts';

const UI_URL = 'app://printraft/index.html';
const EXTERNAL_URL = 'http://127.0.0.1:9/';

let victim: Victim;

beforeAll(async () => {
  victim = await startVictim();
});
afterAll(() => victim.stop());

const evaluate = async (expression: string) => (await victim.uiPage()).evaluate(expression);
/** Retries, because evaluation fails during a navigation. */
const waitForUi = () =>
  until('the UI is shown', async () => {
    const at = await evaluate('location.href').catch(() => null);
    return at === UI_URL;
  });
const frames = () =>
  evalInMain(victim.app, `require('electron').BrowserWindow.getAllWindows()[0].webContents.mainFrame.framesInSubtree.map((f) => f.url)`); // prettier-ignore
const windows = () => evalInMain(victim.app, `require('electron').webContents.getAllWebContents().length`);

describe('navigation', () => {
  const form = (to: string) =>
    `document.body.append(Object.assign(document.createElement('form'), { method: 'POST', action: '${to}' })); document.forms[document.forms.length - 1].submit()`;
  const link = (fields: string) => `Object.assign(document.createElement('a'), ${fields}).click()`;

  it.each([
    ['its location is set', `location.href = '${EXTERNAL_URL}'`, `tried to go to ${EXTERNAL_URL}`],
    ['its location is replaced', `location.replace('${EXTERNAL_URL}')`, `tried to go to ${EXTERNAL_URL}`],
    ['a link is clicked', link(`{ href: '${EXTERNAL_URL}' }`), `tried to go to ${EXTERNAL_URL}`],
    ['a file URL is opened', link(`{ href: 'file:///etc/passwd' }`), null],
    ['a form is submitted', form(EXTERNAL_URL), null],
    ['another app file is opened', `location.href = 'app://printraft/icon.svg'`, 'tried to go to app://printraft/icon.svg'], // prettier-ignore
    ['the error page is opened', `location.href = 'app://error/'`, 'tried to go to app://error/'],
    ['an error page action is opened', `location.href = 'app://error/quit'`, 'tried to go to app://error/quit'], // prettier-ignore
    ['a blob is shown', `location.href = URL.createObjectURL(new Blob(['<script>1</script>'], { type: 'text/html' }))`, 'tried to go to blob:'], // prettier-ignore
    ['a meta refresh is added', `document.head.append(Object.assign(document.createElement('meta'), { httpEquiv: 'refresh', content: '0;url=${EXTERNAL_URL}' }))`, `tried to go to ${EXTERNAL_URL}`], // prettier-ignore
    ['about:blank is opened', `location.href = 'about:blank'`, 'went to about:blank'],
    ['a forged history entry is reloaded', `history.pushState(null, '', '/forged'); location.reload()`, 'went to app://printraft/forged'], // prettier-ignore
  ])('stays on the UI when %s', async (_when, expression, violation) => {
    await evaluate(`setTimeout(() => { ${expression} })`);
    if (violation === null) await victim.expectServing();
    else await victim.expectLogged(violation);
    await waitForUi();
    expect(await frames()).toEqual([UI_URL]);
  });

  it('stays on the UI after going back in history', async () => {
    await evaluate(`setTimeout(() => history.go(-1))`);
    await evaluate(`new Promise((done) => setTimeout(done, 300))`).catch(() => undefined);
    await waitForUi();
  });
});

describe('new windows', () => {
  it.each([
    ['open', `open('${EXTERNAL_URL}')`, EXTERNAL_URL],
    ['opening about:blank', `open('about:blank')`, 'about:blank'],
    ['opening the UI', `open('${UI_URL}')`, UI_URL],
    ['a link’s target', `Object.assign(document.createElement('a'), { href: '${EXTERNAL_URL}', target: '_blank' }).click()`, EXTERNAL_URL], // prettier-ignore
  ])('blocks a window created by %s', async (_how, expression, url) => {
    await evaluate(`void (${expression})`);
    await victim.expectLogged(`tried to open a window for ${url}`);
    expect(await windows()).toBe(1);
  });

  it('blocks webviews', async () => {
    await evaluate(
      `document.body.append(Object.assign(document.createElement('webview'), { src: '${UI_URL}' }))`,
    );
    await victim.expectServing();
    expect(await windows()).toBe(1);
  });
});
