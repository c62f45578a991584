/** Does to the simulated Moonraker what was done to the real one, and expects the same answers and events. */
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { readRecording } from '../../testing/recordings.ts';
import { servePrinter } from '../../../simulator/simulated-printers.ts';
import { differences, expectRecordedAnswer } from '../../../simulator/testing/replay.ts';
import { serveMoonraker } from './moonraker.ts';

interface Message {
  id?: number;
  method?: string;
  params?: { print_stats?: { state?: string }; job?: { job_id: string; status: string } }[];
}

const NOT_SIMULATED = /^\/(access|api|server\/(job_queue|files\/(list|metadata)|history\/(job|totals)))/;
const fields = (names: string) => new RegExp(`\\.(${names.trim().split(/\s+/).join('|')})$`);
const TOLERANCE = {
  varying: fields(`
    eventtime \\w+_time \\w+_duration modified filament_used progress file_position file_size temperature
    state_message moonraker_version connection_id user objects webcams metadata auxiliary_data`),
  // Details of the installation, and layers, which the recorded files did not announce.
  ignored: fields(`
    \\w*components registered_directories warnings websocket_count missing_klippy_requirements (klipper|python)_path
    (process|user|group)_id (log|config)_file software_version cpu_info toolhead can_extrude \\w+_layer`),
};

/** The changes of state and the history events, each in order. Their order relative to each other varies. */
function eventsOf(messages: readonly Message[]) {
  const pick = (read: (message: Message) => string | undefined) =>
    messages.flatMap((message) => read(message) ?? []);
  return {
    states: pick(({ params }) => params?.[0]?.print_stats?.state),
    jobs: pick(({ params }) => params?.[0]?.job && `${params[0].job.job_id} ${params[0].job.status}`),
    klipper: pick(({ method }) => method?.match(/^notify_klippy_(.*)/)?.[1]),
  };
}

it('answers a query after a request that needs no tick of Klipper, and sends statistics unasked', async () => {
  const running = await servePrinter(serveMoonraker, { secret: '' });
  onTestFinished(() => running.close());
  const socket = new WebSocket(`${running.url}/websocket`);
  const received: Message[] = [];
  socket.on('message', (data: Buffer) => received.push(JSON.parse(data.toString()) as Message));
  await once(socket, 'open');
  for (const [id, method] of ['printer.objects.query', 'server.info'].entries())
    socket.send(JSON.stringify({ id, method }));
  const ids = () => received.flatMap(({ id }) => id ?? []);
  while (ids().length < 2 || !received.some(({ method }) => method)) await once(socket, 'message');
  expect(ids()).toEqual([1, 0]);
  expect(received).toContainEqual(expect.objectContaining({ method: 'notify_proc_stat_update' }));
});

it('behaves as in the recordings', async () => {
  const options = { tickMs: 0, name: 'printer' };
  let running = await servePrinter(serveMoonraker, options);
  onTestFinished(() => running.close());
  const { printer } = running;
  const lines = readRecording('moonraker');
  const recorded = lines.flatMap(({ ws, message }) => (ws === 'received' ? [message as Message] : []));
  const received: Message[] = [];
  let socket: WebSocket;

  async function call(request: Message) {
    socket.send(JSON.stringify(request).replace('<api-key>', running.secret));
    const answer = () => received.find(({ id }) => id === request.id);
    while (!answer()) await once(socket, 'message');
    return answer();
  }

  /** What happened at the printer, by the note or console line that tells of it. */
  const error = 'Requested temperature (999.0) out of range (0.0:280.0)';
  const causes: Record<string, () => unknown> = {
    'Done printing file': () => printer.finish(),
    [`!! ${error}`]: () => printer.fail({ kind: 'other', code: '', text: error }),
    'sensor fails': () => printer.halt(),
    'Klipper dies': () => running.server.stopKlipper(),
    'Klipper starts': () => running.server.startKlipper(),
    'Moonraker dies': async () => {
      await running.close();
      running = await servePrinter(serveMoonraker, { ...options, printer });
    },
  };

  for (const line of lines) {
    await causes[line.note ?? (line.message as { params?: string[] } | undefined)?.params?.[0] ?? '']?.();
    if (line.ws === 'open') {
      socket = new WebSocket(`${running.url}/websocket`);
      socket.on('message', (data: Buffer) => received.push(JSON.parse(data.toString()) as Message));
      await once(socket, 'open');
    } else if (line.ws === 'sent') {
      const request = line.message as Message;
      const answer = recorded.find(({ id }) => id === request.id);
      expect.soft(differences(await call(request), answer, TOLERANCE), line.source).toEqual([]);
    } else if (!NOT_SIMULATED.test(line.request?.path ?? '')) {
      // The one correct checksum belongs to content that was not recorded.
      if (line.status === 201) delete line.request?.form?.checksum;
      await expectRecordedAnswer(running, line, TOLERANCE);
    }
  }
  await call({ id: 0, method: 'server.info' });
  expect(eventsOf(received)).toEqual(eventsOf(recorded));
});
