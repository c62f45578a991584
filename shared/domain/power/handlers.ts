/** Command handlers for smart plugs. All are internal: a workstation has to reach a plug to save or switch it. */
import { z } from 'zod';
import { jobBlock, printerBlock } from '../preflight/automatic.ts';
import { accept, ById, command, edit, notFound, refuse } from '../handler.ts';
import { editConnection, isConnected, STALE_REPORT } from '../machines/connected.ts';
import { recordGap } from '../dispatch/handlers.ts';
import { factsIn } from '../preflight/facts.ts';
import { allBlockers, preflight } from '../preflight/preflight.ts';
import { viewJob } from '../jobs/figures.ts';
import { waitingCopies } from '../jobs/schema.ts';
import { libraryOf } from '../parts/plates.ts';
import { Count } from '../quantities.ts';
import type { CommandResult, Meta } from '../results.ts';
import { EncryptedSecret, storeSecret } from '../secrets/handlers.ts';
import type { Draft } from '../state/draft.ts';
import { byId, Id } from '../text.ts';
import { asIfOn, mustStayOn, plugOf, shutdownOf } from '../machines/power.ts';
import { Plug, type Shutdown } from './schema.ts';

const PlugSettings = Plug.pick({ kind: true, url: true, channel: true, identity: true, autoOff: true });
export type PlugSettings = z.output<typeof PlugSettings>;

/** The printer's generation and the plug's revision when a command was made, so that an outdated one is refused. */
export const AtPlug = z.object({ printer: Id, generation: Count, revision: Count });

/** Returns the printer and its plug, unless its owner or the plug's settings have changed. */
export function plugAt(draft: Draft, { printer: id, generation, revision }: z.output<typeof AtPlug>) {
  const printer = draft.get('printers', id);
  if (!isConnected(printer) || printer.connection.generation !== generation) return null;
  const plug = plugOf(printer);
  return plug?.revision === revision ? { printer, plug } : null;
}

const isSameRelay = (plug: PlugSettings, other: PlugSettings | null) =>
  plug.identity === other?.identity && plug.channel === other.channel;

/**
 * Refuses a relay that another printer has. Moonraker's devices are not compared, since cloned hosts can have the same
 * identity.
 */
function checkUnshared(draft: Draft, id: Id, settings: PlugSettings): CommandResult | null {
  const [printer] = [...draft.all('printers')]
    .filter((other) => other.id !== id && settings.url !== null && isSameRelay(settings, plugOf(other)))
    .map((other) => other.id)
    .sort(byId);
  return printer === undefined ? null : refuse({ code: 'plugInUse', params: { printer } });
}

/**
 * Saves a printer's plug, or removes it if `plug` is null. If the login is omitted, the old one is kept only
 * for the same device.
 */
export const savePlug = command(
  { permission: 'printers.manage' },
  ById.extend({ plug: PlugSettings.nullable(), secret: EncryptedSecret.nullish() }),
  (draft, { id, plug: settings, secret }, meta) => {
    const printer = draft.get('printers', id);
    if (printer === undefined) return notFound('printers', id);
    if (!isConnected(printer)) return refuse({ code: 'plugNeedsConnection', params: { printer: id } });
    const { plug: old = null, ...connection } = printer.connection;
    const kept = settings !== null && isSameRelay(settings, old) ? old : null;
    const abandonedShutdown = kept === null ? old?.shutdown : null;
    if (abandonedShutdown?.phase === 'switchingOff')
      return refuse({ code: 'plugSwitching', params: { printer: id } });
    const keepsLogin = secret === undefined && settings?.identity === old?.identity;
    const secretName = keepsLogin ? (old?.secretName ?? null) : (secret?.id ?? null);
    if (old?.secretName && !keepsLogin && draft.get('secrets', old.secretName))
      draft.remove('secrets', old.secretName);
    const refusal =
      settings && (checkUnshared(draft, id, settings) ?? (secret && storeSecret(draft, secret)));
    if (refusal) return refusal;
    const plug = settings && {
      ...settings,
      secretName,
      revision: meta.index,
      hadNoEffect: false,
      shutdown: kept?.shutdown ?? null,
      meter: kept?.meter ?? null,
    };
    edit(draft, 'printers', id, { connection: { ...connection, ...(plug && { plug }) } });
    if (abandonedShutdown) recordGap(draft, id, 'unobserved');
    const action = plug ? 'printer.setPlug' : 'printer.removePlug';
    draft.event = { action, printer: id, note: plug?.url ?? plug?.channel ?? '' };
    return accept(id);
  },
);

/**
 * The steps in switching a printer's plug:
 * - `idle`, `askedOff`: the owner is about to switch the printer off, by itself or for a person.
 * - `off`: no request to switch it off can still arrive, and the plug is off.
 * - `leftOff`: the plug is off, and a person wants it to stay so.
 * - `foundOff`: someone has switched it off at the plug, or through its host.
 * - `askedOn`: a person wants it on.
 * - `foundOn`: someone has switched it on at the plug.
 * - `up`: the printer is on, and no request to switch it off can still arrive.
 * - `noEffect`: the printer is on although the plug is off.
 */
const PowerEvent = z.enum([
  'idle',
  'askedOff',
  'off',
  'leftOff',
  'foundOff',
  'askedOn',
  'foundOn',
  'up',
  'notUp',
  'noEffect',
]);
export type PowerEvent = z.output<typeof PowerEvent>;

type Phase = Shutdown['phase'] | 'on';

type Transition = Readonly<{ from: readonly Phase[]; to: Phase; by?: Shutdown['by'] }>;

const TRANSITIONS: Readonly<Record<PowerEvent, Transition>> = {
  idle: { from: ['on'], to: 'switchingOff', by: 'auto' },
  askedOff: { from: ['on', 'off', 'switchingOn', 'notUp'], to: 'switchingOff', by: 'person' },
  off: { from: ['switchingOff', 'switchingOn'], to: 'off' },
  leftOff: { from: ['off', 'switchingOn', 'notUp'], to: 'off', by: 'person' },
  foundOff: { from: ['on'], to: 'off', by: 'plug' },
  askedOn: { from: ['off', 'notUp'], to: 'switchingOn', by: 'person' },
  foundOn: { from: ['off', 'notUp'], to: 'switchingOn', by: 'plug' },
  up: { from: ['switchingOff', 'off', 'switchingOn', 'notUp'], to: 'on' },
  notUp: { from: ['switchingOn'], to: 'notUp' },
  noEffect: { from: ['off'], to: 'on' },
};

function enterPhase(draft: Draft, id: Id, plug: Plug, phase: Phase, by: Shutdown['by'], { index, at }: Meta) {
  const shutdown = phase === 'on' ? null : { phase, by, step: index, at };
  editConnection(draft, id, { plug: { ...plug, shutdown } });
}

/** Records a step in switching a printer. `after` is the `step` of the shutdown that the owner saw, if any. */
export const recordPower = command(
  { permission: null },
  AtPlug.extend({ after: Count.nullable(), event: PowerEvent }),
  (draft, { after, event, ...subject }, meta) => {
    const found = plugAt(draft, subject);
    if (found === null) return STALE_REPORT;
    const { printer, plug } = found;
    const { from, to, by = plug.shutdown?.by ?? 'person' } = TRANSITIONS[event];
    const phase = plug.shutdown?.phase ?? 'on';
    if ((plug.shutdown?.step ?? null) !== after || !from.includes(phase)) return STALE_REPORT;
    if ((to === 'switchingOff' || event === 'foundOff') && mustStayOn(printer)) return STALE_REPORT;
    const hadNoEffect = plug.hadNoEffect || event === 'noEffect';
    enterPhase(draft, printer.id, { ...plug, hadNoEffect }, to, by, meta);
    // Whoever switched the printer on may also have started a print.
    if (event === 'foundOn' || (to === 'on' && phase === 'off')) recordGap(draft, printer.id, 'restarted');
    if (event === 'off' && phase === 'switchingOff' && by === 'auto')
      draft.event = { action: 'printer.switchOff', printer: printer.id, note: '' };
    return accept(printer.id);
  },
);

/**
 * Asks the printer's owner to switch it on, if `job.dispatch` would accept the job there once the printer is
 * ready.
 */
export const wakePrinter = command(
  { permission: null },
  z.object({ printer: Id, job: Id }),
  (draft, body, meta) => {
    const job = draft.get('jobs', body.job);
    const printer = draft.get('printers', body.printer);
    const plug = printer && plugOf(printer);
    if (!job || !printer || !plug) return STALE_REPORT;
    const shutdown = shutdownOf(printer);
    const poweredOn = asIfOn(printer);
    const isPermitted =
      shutdown?.phase === 'off' &&
      shutdown.by === 'auto' &&
      printerBlock(poweredOn, draft.settings, meta.at) === null &&
      jobBlock(job) === null &&
      waitingCopies(job) > 0 &&
      allBlockers(preflight(factsIn(draft), job, poweredOn)).length === 0;
    if (!isPermitted) return STALE_REPORT;
    enterPhase(draft, printer.id, plug, 'switchingOn', 'auto', meta);
    draft.event = { action: 'printer.wake', printer: printer.id, note: viewJob(libraryOf(draft), job).name };
    return accept(printer.id);
  },
);
