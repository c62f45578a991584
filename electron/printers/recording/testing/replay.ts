/** Plays a file from "Record this printer" to the real driver, as fast as the driver reads it. */
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { vi } from 'vitest';
import { PrinterReport } from '../../../../shared/contract/printer-status.ts';
import { type Connect, DriverError } from '../../drivers/driver.ts';
import { DRIVERS } from '../../drivers/drivers.ts';
import type { RecordedLine } from '../../drivers/testing/recordings.ts';
import { serveHttp, serveMqtt } from './replay-servers.ts';
import { asObject, Script } from './script.ts';

/** Both ends are in this process, so an exchange takes a few turns of the event loop however busy the machine is. */
const QUIET_TURNS = 25;
/** A driver's own timers run in real time, so it gets this long for a state that it reported in the recording. */
const TIMER_WAIT_MS = 3_000;
const TIMER_STEP_MS = 20;

/** A report, or why a connection failed. */
export type Observation = PrinterReport | DriverError;

export const parseRecording = (text: string): RecordedLine[] =>
  text
    .trim()
    .split('\n')
    .map((line, index) => ({ ...(JSON.parse(line) as object), source: `line ${index + 1}` }));

/** One line for each change of state. Temperatures and progress are left out. */
export function formatStates(observations: readonly Observation[]): string[] {
  return observations
    .map((seen) => {
      if (seen instanceof DriverError) return `no connection: ${seen.code}`;
      const { state, busyWith, file, outcome, faults, problem } = seen;
      const details = [busyWith?.kind, file, outcome, problem?.code];
      return [state, ...details, ...faults.map(({ kind, code }) => `fault ${kind} ${code}`.trim())]
        .filter(Boolean)
        .join(', ');
    })
    .filter((line, index, lines) => line !== lines[index - 1]);
}

/** Throws if a report is invalid. Commands and uploads are not repeated, but their effects are in the recording. */
export async function replay(text: string): Promise<Observation[]> {
  const [header, ...lines] = parseRecording(text);
  const driver = DRIVERS.get(header?.driver ?? '');
  if (driver === undefined) throw new Error('The first line of a recording must name its driver.');
  const connections: RecordedLine[][] = [];
  for (const line of lines) {
    if (line.connection === 'opening') connections.push([]);
    connections.at(-1)?.push(line);
  }
  const observations: Observation[] = [];
  // The driver sees the recorded time pass.
  vi.useFakeTimers({ toFake: ['performance', 'Date'] });
  try {
    for (const connection of connections)
      if (connection.some((line) => line.connection === 'open' || line.problem === 'badResponse'))
        await play(driver.connect, new Script(connection), (seen) => observations.push(seen));
  } finally {
    vi.useRealTimers();
  }
  return observations.map((seen) => (seen instanceof DriverError ? seen : PrinterReport.parse(seen)));
}

async function play(connect: Connect, script: Script, observe: (seen: Observation) => void): Promise<void> {
  const { steps } = script;
  const isMqtt = steps.some(({ line }) => line.mqtt !== undefined);
  const server = await (isMqtt ? serveMqtt : serveHttp)(script);
  // Some protocols log in with the serial number, which no recorded answer tells.
  const serial = steps
    .map(({ line }) => asObject(line.request?.json).serialNumber)
    .find((value) => typeof value === 'string');
  const lifetime = new AbortController();
  const onLost = (error: unknown) => {
    if (!(error instanceof DriverError)) throw error;
    if (!lifetime.signal.aborted) observe(error);
    lifetime.abort();
  };
  /** The states since the last one that was waited for. */
  const states: string[] = [];
  let quietTurns = 0;
  const settle = async () => {
    for (quietTurns = 0; quietTurns < QUIET_TURNS; quietTurns++) await nextTurn();
  };
  try {
    const driver = await connect({
      url: server.url,
      secret: 'secret',
      identity: serial ?? null,
      fingerprint: null,
      loopbackOnly: true,
      signal: lifetime.signal,
      onReport(report) {
        states.push(report.state);
        observe(report);
      },
      onAlive: () => undefined,
      onLost,
      onTraffic: () => (quietTurns = 0),
      pollMs: 3_600_000,
    });
    await settle();

    // One more read shows which requests belong to a poll.
    script.advances = false;
    script.asked.clear();
    if (!isMqtt) await driver.status();
    const polled = new Set(script.asked);
    script.advances = true;

    const opened = steps.findIndex(({ line }) => line.connection === 'open');
    let now = steps[opened]?.line.t ?? 0;
    for (const [index, { line, key }] of steps.entries()) {
      if (index <= opened || lifetime.signal.aborted) continue;
      script.position = index;
      vi.advanceTimersByTime(Math.max(0, (line.t ?? now) - now));
      now = line.t ?? now;
      if (line.reported !== undefined) {
        for (
          let waited = 0;
          !states.includes(line.reported) && waited < TIMER_WAIT_MS;
          waited += TIMER_STEP_MS
        )
          await sleep(TIMER_STEP_MS);
        states.splice(0, states.indexOf(line.reported));
        await settle();
      } else if (key === null) {
        if ((line.ws ?? line.mqtt) === 'received' && server.push(line)) await settle();
      } else if (!script.used.has(index)) {
        if (polled.has(key) || 'status' in asObject(asObject(line.message).result)) await driver.status();
        server.skip(line);
        await settle();
      }
    }
  } catch (error) {
    onLost(error);
  } finally {
    lifetime.abort();
    server.close();
  }
}
