/** The slicing service with stand-ins for Bambu Studio and OrcaSlicer. */
import { homedir } from 'node:os';
import { buffer } from 'node:stream/consumers';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { slicingReport } from '#shared/contract/slicing-messages.ts';
import { bestReadiness } from '#shared/domain/slicing/workstations.ts';
import { isPosix } from '#shared/testing/platform.ts';
import { binaryStlOf, box } from '../../files/models/testing/models.ts';
import { imitatedProfile, ORCA, STUDIO, type Values } from '../../files/slicing/testing/imitation.ts';
import { SlicingShop } from '../../files/slicing/testing/slicing-shop.ts';
import { installStandIn } from '../../files/slicing/testing/stand-in.ts';
import type { Behaviour } from '../../files/slicing/testing/stand-in-program.ts';
import { until } from '../support/until.ts';

/** Chooses a profile, and resolves once its test part has been sliced. */
async function choose(behaviour: Behaviour, settings: Values = {}, tools?: number[]) {
  const shop = new SlicingShop();
  const standIn = await installStandIn(behaviour);
  const workstation = await shop.startSlicer('node-1', standIn.path);
  const isOrca = behaviour.name === 'OrcaSlicer';
  const { gcode, packaged } = imitatedProfile(
    isOrca ? ORCA : STUDIO,
    { ...(isOrca && { printer_model: 'Voron' }), ...settings },
    tools,
  );
  const id = await workstation.add('Key ring for Emma', isOrca ? gcode : packaged);
  shop.do({ type: 'file.edit', id, profile: 'automatic' });
  const profile = shop.files.get(id);
  if (profile === undefined) throw new Error('the profile is missing');
  const readiness = () => bestReadiness(shop, profile, () => true);
  await until('the test part is sliced', () => ['ready', 'failed'].includes(readiness().code));
  const orderClips = async (quantity: number) =>
    shop.orderModel(await workstation.add('clip.stl', binaryStlOf(box(20, 40, 1))), quantity);
  return { shop, profile, readiness, orderClips, ...standIn, ...workstation };
}

describe.skipIf(!isPosix)('the test part', () => {
  it.each<[string, Behaviour, Values?, number[]?]>([
    ['Bambu Studio hangs after its result', { ...STUDIO, fault: 'hang' }],
    ['OrcaSlicer on Windows prints nothing and writes no result', { ...ORCA, system: 'windows' }, {}, [1]],
    ['the system presets have changed', { ...ORCA, systemPreset: { machine_start_gcode: 'G28' } }],
    ['the profile has a script', STUDIO, { post_process: '/bin/false' }],
    ['the profile has two colours and a tower', STUDIO, {}, [0, 1]],
    ['paths cross until the objects get more room', { ...ORCA, system: 'macos', fault: 'crowded' }],
  ])('passes if %s', async (_, behaviour, settings, tools) => {
    const { readiness } = await choose(behaviour, settings, tools);
    expect(readiness()).toEqual({ code: 'ready', version: behaviour.version });
  });

  it.each<[string, Behaviour, object, Values?]>([
    ['the program crashes', { ...ORCA, fault: 'crash' }, { code: 'failed' }],
    ['Bambu Studio leaves a file but no result', { ...STUDIO, fault: 'crashAfterFile' }, { code: 'failed' }],
    [
      'it exits with 0 and an error',
      { ...STUDIO, fault: 'errorWithExit0' },
      { code: 'failed', detail: 'Slicing failed.' },
    ],
    ['it reports success without a file', { ...ORCA, system: 'macos', fault: 'noFile' }, { code: 'failed' }],
    [
      'only its result has the reason',
      { ...ORCA, fault: 'emptyLayer' },
      { code: 'failed', detail: 'A layer is empty. Object: test1' },
    ],
    ['it moves the objects', { ...STUDIO, fault: 'rearrange' }, { code: 'otherObjects' }],
    [
      'it replaces the start G-code',
      { ...STUDIO, replaces: { machine_start_gcode: 'G28\\nM83' } },
      { code: 'otherGcode' },
    ],
    [
      'it replaces the filament',
      { ...ORCA, replaces: { filament_type: 'ABS;ABS' } },
      { code: 'otherFilament' },
    ],
    ['it is too old', { ...STUDIO, version: '02.04.00.70' }, { code: 'oldSlicer', detail: '2.8' }],
    [
      'only its G-code shows that it is too old',
      { ...ORCA, version: '2.3.1', system: 'windows' },
      { code: 'oldSlicer' },
    ],
    ['the printer has two nozzles', ORCA, { code: 'twoNozzles' }, { nozzle_diameter: '0.4,0.4' }],
    ['the profile has no bed', ORCA, { code: 'noSettings' }, { printable_area: '' }],
  ])('fails if %s', async (_, behaviour, problem, settings) => {
    expect((await choose(behaviour, settings)).readiness()).toMatchObject({ code: 'failed', problem });
  });

  it("has a report with the log's reason, but no folder, file name or text", async () => {
    const { readiness, profile, directory } = await choose({
      ...ORCA,
      system: 'windows',
      fault: 'invalidValues',
    });
    const found = readiness();
    const report = found.code === 'failed' ? slicingReport(profile, found.problem) : '';
    expect(report).toMatch(/^problem: failed Invalid values\. in …\/project\.3mf\n.*exit code: 238/s);
    for (const secret of ['Emma', directory, homedir()]) expect(report).not.toContain(secret);
  });
});

describe.skipIf(!isPosix)('a plate from Bambu Studio', () => {
  it("has as many copies as fit, in any colour, with the printer model's code, and waits for a person", async () => {
    const { orderClips, library } = await choose(STUDIO);
    const { state, plates } = await (await orderClips(90)).settled();
    expect(state).toEqual({ code: 'review', doubt: 'unproven' });
    expect(plates).toMatchObject([
      { quantity: 45, slice: { isFull: true }, filaments: [{ defaultColour: true }] },
    ]);
    expect(plates[0]?.file.name).toBe('clip_x45_PLA_Bambu Lab P1S.gcode.3mf');
    const entries = unzipSync(await buffer((await library.openContent(plates[0]?.fileId ?? '')).stream));
    expect(strFromU8(entries['Metadata/slice_info.config'] ?? new Uint8Array())).toContain(
      '"printer_model_id" value="C12"',
    );
  });

  it('stands behind the excluded corner if it is too wide to stand beside it', async () => {
    const { shop, add } = await choose(STUDIO);
    const { settled } = shop.orderModel(await add('tray.stl', binaryStlOf(box(252, 220, 1))), 1);
    expect((await settled()).plates).toMatchObject([{ quantity: 1 }]);
  });

  it('is checked although the test part has passed, and does not enter the library', async () => {
    const { shop, orderClips, behave } = await choose(STUDIO);
    await behave({ replaces: { nozzle_temperature: '260,260' } });
    expect(await (await orderClips(2)).settled()).toMatchObject({
      state: {
        code: 'failed',
        problem: { code: 'otherTemperature', detail: 'nozzle_temperature: 220,220 → 260,260' },
      },
      plates: [],
    });
    expect(shop.files.size).toBe(2);
  });

  it('waits for a new test part if the program has been updated meanwhile', async () => {
    const { shop, orderClips, update, readiness } = await choose({ ...STUDIO, system: 'windows' });
    await update({ version: '02.09.00.10' });
    const { settled, state } = await orderClips(1);
    await expect.poll(readiness, { timeout: 20_000 }).toEqual({ code: 'ready', version: '02.09.00.10' });
    expect(state()).toMatchObject({ problem: { code: 'unavailable' } });
    const skipping = setInterval(() => (shop.skippedMs += 5_000), 50);
    const { plates } = await settled().finally(() => clearInterval(skipping));
    expect(plates).toMatchObject([{ file: { slicerVersion: '02.09.00.10' } }]);
  });
});
