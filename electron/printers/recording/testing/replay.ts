/** Plays a file from "Record this printer" to the real driver, as fast as the driver reads it. */
import { vi } from 'vitest';
import { PrinterReport } from '#shared/contract/printer-status.ts';
import type { Manifest } from '#shared/drivers/manifest.ts';
import { type Driver, DriverError } from '../../drivers/driver.ts';
import { DRIVERS } from '../../drivers/drivers.ts';
import type { RecordedLine } from '../../drivers/testing/recordings.ts';
import { Conversation, questionOf } from './conversation.ts';
import { type Observation, Player } from './player.ts';
import { serveHttp, serveMqtt } from './replay-servers.ts';
import { asObject, Script } from './script.ts';

const NEVER_MS = 3_600_000;
/** A driver may remember a time from its last connection, so the clock never goes back between replays. */
let playedMs = 0;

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
  // A driver may check the form of a serial number.
  const [, placeholder] = /^.*"identity":"(<id-\d+>)"/.exec(text) ?? [];
  const [header, ...lines] = parseRecording(placeholder ? text.replaceAll(placeholder, 'SERIAL') : text);
  const driver = DRIVERS.get(header?.driver ?? '');
  if (driver === undefined) throw new Error('The first line of a recording must name its driver.');
  const connections: RecordedLine[][] = [];
  for (const line of lines) {
    if (line.connection === 'opening') connections.push([]);
    connections.at(-1)?.push(line);
  }
  const { address, fields } = driver.manifest;
  const play = 'ws' in address.schemes || 'mqtt' in address.schemes ? playConversation : playAnswers;
  // The printer may have told its serial number by UDP, which is not recorded.
  const identity = (fields.serial && header?.identity) || null;
  const observations: Observation[] = [];
  // The driver sees the recorded time pass.
  vi.useFakeTimers({ toFake: ['performance', 'Date'] });
  vi.advanceTimersByTime(playedMs);
  try {
    for (const connection of connections)
      if (connection.some((line) => line.connection === 'open' || line.problem === 'badResponse')) {
        const player = new Player(driver.connect, identity, (seen) => observations.push(seen));
        await player.run(() => play(player, new Script(connection), driver.manifest));
      }
  } finally {
    playedMs = performance.now();
    vi.useRealTimers();
  }
  return observations.map((seen) => (seen instanceof DriverError ? seen : PrinterReport.parse(seen)));
}

/** Answers whatever the driver asks, and has it read the printer wherever the recording has a new answer. */
async function playAnswers(player: Player, script: Script): Promise<void> {
  const { steps } = script;
  const isMqtt = steps.some(({ line }) => line.mqtt !== undefined);
  const server = await (isMqtt ? serveMqtt : serveHttp)(script);
  const driver = await player.connect(server, NEVER_MS);
  await player.settle();

  // One more read shows which requests belong to a poll.
  script.advances = false;
  script.asked.clear();
  if (!isMqtt) await driver.status();
  const polled = new Set(script.asked);
  script.advances = true;

  const opened = steps.findIndex(({ line }) => line.connection === 'open');
  // The states of the opening must not pass for later ones.
  for (const { line } of steps.slice(0, opened)) if (line.reported) await player.waitForState(line.reported);
  for (const [index, { line, key }] of steps.entries()) {
    if (index <= opened || player.hasEnded) continue;
    script.position = index;
    await player.reach(line);
    if (key === null) {
      if ((line.ws ?? line.mqtt) === 'received' && server.push(line)) await player.settle();
    } else if (!script.used.has(index)) {
      if (polled.has(key) || 'status' in asObject(asObject(line.message).result)) await driver.status();
      server.skip(line);
      await player.settle();
    }
  }
}

/** See `Conversation`. */
async function playConversation(player: Player, script: Script, { address }: Manifest): Promise<void> {
  const conversation = new Conversation();
  const server = await conversation.serve(address, script);
  const state: { driver?: Driver } = {};
  // A driver that spaces out its requests does so by `pollMs`, and must not wait here.
  const connecting = player.connect(server, server.url.startsWith('mqtt') ? 0 : NEVER_MS);
  connecting.then((driver) => (state.driver = driver), player.lose);
  await player.waitFor(() => conversation.isListening);
  /** What the driver asks while it connects, it also asks when it reads the printer. */
  const polled = new Set<string>();
  for (const [index, { line }] of script.steps.entries()) {
    if (player.hasEnded) return;
    script.position = index;
    await player.reach(line);
    const direction = line.ws ?? line.mqtt;
    if (line.connection === 'open') await player.waitFor(() => state.driver !== undefined);
    else if (direction === 'received') conversation.push(line);
    else if (direction === 'sent' && typeof line.message === 'object') {
      if (state.driver === undefined) polled.add(questionOf(line));
      if (conversation.match(line) || !polled.has(questionOf(line))) continue;
      state.driver?.status().catch(() => undefined);
      await player.waitFor(() => conversation.match(line));
    }
    await player.settle();
  }
}
