/** Models between the app window and a stand-in for a slicer. */
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { basename, delimiter, join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { BRIDGE } from '#shared/contract/bridge.ts';
import { type DesktopParams, DesktopStatus } from '#shared/contract/desktop.ts';
import { PROTOCOL_VERSION } from '#shared/contract/protocol.ts';
import { geometryPath } from '#shared/contract/uploads.ts';
import { dropFiles } from '#renderer/test/support/drop-files.ts';
import { evalInMain } from '../../desktop/testing/main-process.ts';
import { startSolo, waitForShopUi } from '../../desktop/testing/solo-app.ts';
import { sha256 } from '../../files/library/testing/gcode.ts';
import { box, textStlOf } from '../../files/models/testing/models.ts';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';

/** Writes its arguments beside itself. */
const STAND_IN = '#!/bin/sh\nprintf "%s" "$*" > "$0.tmp" && mv "$0.tmp" "$0.args"\n';

/** Takes over the page's connection. */
async function ask(page: Page, params: DesktopParams): Promise<DesktopStatus> {
  const hello = JSON.stringify(
    JSON.stringify({ id: 0, request: 'hello', params: { protocol: PROTOCOL_VERSION } }),
  );
  const request = JSON.stringify(JSON.stringify({ id: 1, request: 'desktop', params }));
  const result = await page.evaluate(`new Promise((resolve) => {
    ${BRIDGE}.listen((text) => JSON.parse(text).id === 1 && resolve(JSON.parse(text).result));
    ${BRIDGE}.send(${hello});
    ${BRIDGE}.send(${request});
  })`);
  return DesktopStatus.parse(result);
}

it.skipIf(process.platform === 'win32')(
  'opens only the geometry of a model, in a slicer that it finds or is shown',
  async () => {
    const folder = await createTempDir();
    const found = join(folder, 'orca-slicer');
    const chosen = join(folder, 'my slicer');
    for (const program of [found, chosen]) await writeFile(program, STAND_IN, { mode: 0o755 });
    const model = Buffer.from(textStlOf(box(30, 20, 10), 'M104 S499'));
    const path = join(folder, '-clip $(id).stl');
    await writeFile(path, model);
    const { app } = await startSolo(await createTempDir(), {
      PATH: [folder, process.env['PATH']].join(delimiter),
    });
    const page = await waitForShopUi(app);
    await dropFiles(page, path);
    const fetchSize = `fetch('${geometryPath(sha256(model))}').then((response) => response.arrayBuffer()).then((bytes) => bytes.byteLength)`;
    await until(
      'the page can load the geometry',
      async () => (await page.evaluate(fetchSize)) === 84 + 50 * 12,
    );

    const choose = (program: string) =>
      evalInMain(
        app,
        `void (require('electron').dialog.showOpenDialog = async () => ({ filePaths: [${JSON.stringify(program)}] }))`,
      ).then(() => ask(page, { type: 'chooseSlicer' }));
    expect((await ask(page, { type: 'findSlicers' })).slicers).toContain('OrcaSlicer');
    expect((await choose(path)).problem).toContain('not a program');
    expect(await choose(chosen)).toMatchObject({ settings: { prusaSlicer: chosen }, problem: null });

    for (const [slicer, program] of [
      ['OrcaSlicer', found],
      ['PrusaSlicer', chosen],
    ] as const) {
      expect((await ask(page, { type: 'openInSlicer', part: 'PT-0001', slicer })).problem).toBeNull();
      await until('the slicer has started', () => existsSync(`${program}.args`));
      const copy = await readFile(`${program}.args`, 'utf8');
      expect([basename(copy), (await readFile(copy)).length]).toEqual(['clip $(id).stl', 84 + 50 * 12]);
    }
    expect(
      (await ask(page, { type: 'forgetSlicer', slicer: 'PrusaSlicer' })).settings.prusaSlicer,
    ).toBeUndefined();
    expect(app.stderr).not.toContain('Policy violation');
  },
);
