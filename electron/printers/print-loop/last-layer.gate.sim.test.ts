/** What becomes of a print's parts and plate when something happens after its last layer. */
import { describe, expect, it } from 'vitest';
import type { Complaint } from '#shared/contract/printer-status.ts';
import { obstacleOf } from '#shared/domain/ejection/rules.ts';
import { fileId } from '#shared/domain/testing/files.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { UsageFixture } from '../testing/usage-fixture.ts';

/** The layers take 100 s, and the bed then cools for 60 s. */
const END_CODE = 'M104 S0\nG4 S60\nG1 Y0\n';
const NOT_HOMED = { kind: 'other', code: '', text: 'Must home axis first' } as const;

class Farm extends UsageFixture {
  complaints: Complaint[] | null = [];

  constructor(kind: DriverKind = 'moonraker', endCode = END_CODE) {
    super(kind, undefined, undefined, endCode);
  }

  get result() {
    const [print] = this.prints;
    return [print?.outcome, print && obstacleOf(print), print?.failureReason, this.shop.printer('P').state];
  }

  /** Confirmations do not lapse, since no observer renews them. */
  async startEjecting(ejectSnippet: string | null): Promise<void> {
    this.hasClock = false;
    this.shop.do({
      type: 'printer.edit',
      id: 'P',
      selfClearing: true,
      clears: 'plate',
      ejectSnippet: ejectSnippet ?? '',
    });
    this.shop.do({ type: 'file.edit', id: fileId('part'), ejects: ejectSnippet === null });
    await this.start();
  }

  /** As in a driver, the position is that of the last status. */
  complain(command: string): void {
    const complaint = { text: `Unknown command:"${command}"`, command, byte: this.machine.run?.byte ?? null };
    this.complaints = [
      ...(this.complaints ?? []).filter((earlier) => earlier.command !== command),
      complaint,
    ];
  }

  /** A new connection reads the console's log, which has no positions. */
  override failOver(): void {
    super.failOver();
    this.complaints = this.complaints?.map((complaint) => ({ ...complaint, byte: null })) ?? null;
  }

  override report() {
    const temperatures = [{ heater: 'nozzle' as const, ...this.machine.nozzle }];
    return { ...super.report(), temperatures, complaints: this.complaints };
  }
}

async function printing(seconds: number, kind?: DriverKind) {
  const farm = new Farm(kind);
  await farm.start();
  await farm.wait(seconds);
  return farm;
}

const STOPPED = ['done', 'stopped', '', 'plate'];

describe.each(['moonraker', 'octoprint', 'prusalink', 'bambu', 'creality'] as const)('on %s', (kind) => {
  it('a cancellation while the bed cools leaves the parts made, and the plate occupied', async () => {
    const farm = await printing(130, kind);
    farm.machine.cancel();
    await farm.wait(5);
    expect(farm.result).toEqual(STOPPED);
    expect([farm.summary.job, farm.grams[0], farm.questions]).toEqual(['Done', 100, []]);
  });

  it('a cancellation in the last layer makes no parts', async () => {
    const farm = await printing(99, kind);
    farm.machine.advance(500);
    await farm.wait(0);
    expect(farm.machine.run?.layer).toBe(100);
    farm.machine.cancel();
    await farm.wait(5);
    expect(farm.result).toEqual(['cancelled', null, '', 'plate']);
  });
});

describe('after the last layer', () => {
  it('an error is shown, and counts against neither the printer nor the job', async () => {
    const farm = await printing(110);
    farm.machine.fail(NOT_HOMED);
    await farm.wait(5);
    expect(farm.result).toEqual(['done', 'stopped', NOT_HOMED.text, 'plate']);
    expect(farm.connection).toMatchObject({ failures: 0, failure: null });
    expect(farm.shop.job('J')).toMatchObject({ done: 1, failed: 0, held: false });
  });

  it('a heater fault still holds the printer', async () => {
    const farm = await printing(110);
    farm.machine.halt();
    await farm.wait(5);
    expect([farm.result[0], farm.shop.printer('P').fault?.text]).toEqual(['done', 'Thermal runaway']);
  });

  it.each<[string, (farm: Farm) => unknown]>([
    ['a stop from PrintRaft', ({ shop }) => shop.do({ type: 'job.stop', id: 'J' })],
    ['a power cut', ({ machine }) => machine.reboot()],
    [
      'a cancellation during a failover',
      (farm) => {
        farm.failOver();
        farm.machine.cancel();
      },
    ],
  ])('%s leaves the parts made', async (_, happen) => {
    const farm = await printing(110);
    happen(farm);
    await farm.wait(20);
    expect([...farm.result, farm.grams[0]]).toEqual([...STOPPED, 100]);
  });

  it('a cancelled job keeps that copy, and prints no more', async () => {
    const farm = new Farm();
    farm.shop.do({ type: 'job.edit', id: 'J', copies: 3 });
    await farm.start();
    await farm.wait(110);
    farm.shop.do({ type: 'job.cancel', id: 'J' });
    await farm.wait(5);
    expect(farm.shop.job('J')).toMatchObject({ status: 'Cancelled', done: 1, running: 0 });
  });

  it('a person can still call the print a failure', async () => {
    const farm = await printing(110);
    farm.shop.do({ type: 'print.fail', id: farm.prints[0]!.id, reason: 'Spaghetti' });
    await farm.wait(5);
    expect(farm.result).toEqual(['failed', null, 'Spaghetti', 'plate']);
  });

  it('an outside print is done too', async () => {
    const farm = new Farm();
    await farm.wait(2);
    farm.startAtPanel();
    await farm.wait(110);
    farm.machine.fail(NOT_HOMED);
    await farm.wait(10);
    expect(farm.result).toEqual(['done', 'stopped', NOT_HOMED.text, 'plate']);
  });
});

describe('a cancellation that nobody saw', () => {
  const cancelAfter = (farm: Farm, ms: number) =>
    farm.outage(() => {
      farm.machine.advance(ms);
      farm.machine.cancel();
    });

  it.each([
    ['done', 70_000, 0],
    ['done', 70_000, -8],
    ['cancelled', 49_500, 0],
    ['cancelled', 49_500, 300],
  ])('is %s after %i ms, with %i mm from macros', async (outcome, ms, extraMm) => {
    const farm = await printing(50);
    farm.machine.subscribe((event) => event === 'ended' && (farm.machine.run!.commandedMm += extraMm));
    await cancelAfter(farm, ms);
    expect(farm.result[0]).toBe(outcome);
  });

  it('allows for a purge that was counted while the print was watched', async () => {
    const farm = await printing(5);
    farm.machine.run!.commandedMm += 167;
    await farm.wait(45);
    await cancelAfter(farm, 49_500);
    expect(farm.result[0]).toBe('cancelled');
  });

  it('is done for an outside print, once its file has been read', async () => {
    const farm = new Farm();
    await farm.wait(2);
    await farm.outage(() => {
      farm.startAtPanel();
      farm.machine.advance(120_000);
      farm.machine.cancel();
    });
    expect(farm.result).toEqual(STOPPED);
  });
});

describe.each([
  ['a snippet', 'EJECT_PART ; EJECT_LATER'],
  ['a marked file', null],
])('the console during %s', (_, snippet) => {
  const CLEAR = ['done', null, '', 'ready'];
  const complained = (command: string) => ['done', 'complaint', `Unknown command:"${command}"`, 'plate'];
  const say = (command: string) => (farm: Farm) => farm.complain(command);
  const UNSEEN = ['done', 'unobserved', '', 'plate'];
  const loseConsole = (farm: Farm) => (farm.complaints = null);
  const failOver = (farm: Farm) => farm.failOver();
  const finish = (farm: Farm) => farm.machine.finish();

  /** A number waits so many seconds. */
  it.each<[string, unknown[], (number | ((farm: Farm) => unknown))[]]>([
    ['has harmless complaints', CLEAR, [say('M201'), 110, say('M300'), say('M200'), say('M85')]],
    ['is read only after a failover at the end', CLEAR, [110, finish, failOver]],
    ['cannot be read at the end', UNSEEN, [110, loseConsole]],
    ['cannot be read by the next owner', UNSEEN, [110, failOver, loseConsole]],
    ['can be read again before the end', CLEAR, [50, loseConsole, 60, (farm) => (farm.complaints = [])]],
    ['has an unknown servo command in a macro', complained('M280'), [110, say('M280')]],
    ['has a typo in mid-print', CLEAR, [50, say('EJECT_LATER')]],
    ['has a typo before a failover in the wait', CLEAR, [50, say('G29X'), 60, failOver]],
    ['has an unknown command in a macro', complained('PUSH'), [110, say('PUSH')]],
    ['repeats an early complaint', complained('PUSH'), [10, say('PUSH'), 100, say('PUSH')]],
    ['complains between two statuses', complained('PUSH'), [90, say('PUSH'), finish]],
    ['complains just after the result', complained('PUSH'), [110, finish, 1, say('PUSH')]],
    ['complains during a failover', complained('PUSH'), [110, say('PUSH'), finish, failOver]],
    [
      'has forgotten a complaint after a failover',
      complained('PUSH'),
      [110, say('PUSH'), 5, failOver, (farm) => (farm.complaints = [])],
    ],
  ])('%s', async (_name, result, steps) => {
    const farm = new Farm();
    await farm.startEjecting(snippet);
    for (const step of steps) await (typeof step === 'number' ? farm.wait(step) : step(farm));
    await farm.wait(170);
    expect(farm.result).toEqual(result);
  });
});

it.each([
  ['EJECT_PART', 'M702', 'ready'],
  ['M702\nG1 Y0', 'M702', 'plate'],
  ['M300\nG1 Y0', 'M300', 'ready'],
  [null, 'M702', 'plate'],
])(
  'with the snippet %j, an unknown %s in the end code leaves the state %s',
  async (snippet, command, state) => {
    const farm = new Farm();
    await farm.startEjecting(snippet);
    await farm.wait(110);
    farm.complain(command);
    await farm.wait(60);
    expect(farm.shop.printer('P').state).toBe(state);
  },
);

it("takes a complaint about one of the snippet's commands for the ejection's, wherever it seems to be", async () => {
  const farm = new Farm();
  await farm.startEjecting('G4 P1\n eject_part SPEED=2');
  await farm.wait(90);
  farm.complain('EJECT_PART');
  await farm.wait(80);
  expect(farm.result).toEqual(['done', 'complaint', 'Unknown command:"EJECT_PART"', 'plate']);
});

it.each([
  ['moonraker', 'M104 S0\nG4 S30\nG1 Y0\n', 30],
  ['moonraker', 'G1 Y0\n', 0],
] as const)('times the ejection on %s with %j', async (kind, endCode, seconds) => {
  const farm = new Farm(kind, endCode);
  await farm.startEjecting(null);
  await farm.wait(95);
  farm.hasClock = true;
  await farm.wait(40);
  expect(farm.shop.printer('P').ejectSeconds).toEqual({
    file: expect.closeTo(seconds, -0.5) as number,
    snippet: null,
  });
});
