/** Command handlers for a printer's connection, its owner, and what the owner reports about the printer. */
import { z } from 'zod';
import { accept, ById, command, edit, notFound, refuse, retired } from '../handler.ts';
import type { Printer } from '../model.ts';
import { abandonAttempt, attemptOn, renameUpload } from '../prints/attempts.ts';
import { endExternal } from '../prints/outside.ts';
import { Count, Nozzle, Slots } from '../quantities.ts';
import type { CommandResult, Meta } from '../results.ts';
import { EncryptedSecret, storeSecret } from '../secrets/handlers.ts';
import { isSameValue } from '../canonical.ts';
import type { Draft } from '../state/draft.ts';
import { byId, Id, requiredLine } from '../text.ts';
import { editConnection, occupyPlate, printerAt, STALE_REPORT } from '../machines/connected.ts';
import { HIDDEN_PATH } from '../../lib/hidden-path.ts';
import { type Connection, MAX_ADDRESS, Traits } from './connection-schema.ts';
import { isSameEndpoint, isSameMachine, looksAlike, mergeMarks } from './identity.ts';
import { Machine, Marks, NO_MARKS, reportedText, UNKNOWN_MACHINE } from '../machines/schema.ts';
import { updateLookalikes } from './lookalikes.ts';
import { isGenericModel } from '../machines/models.ts';
import { printerFields } from './schema.ts';
import { followTrays } from './slot-links.ts';
import { slotCount } from '../machines/slot-states.ts';

/**
 * What a person enters, apart from the printer's key. The workstation that submits it normalises the
 * addresses and adds the traits.
 */
export const ConnectionSettings = ById.extend({
  kind: requiredLine(64),
  traits: Traits,
  url: requiredLine(MAX_ADDRESS),
  serial: requiredLine(64).nullish(),
  /** The camera's address. Null removes it; if omitted, the stored address is kept. */
  cameraUrl: requiredLine(MAX_ADDRESS).nullish(),
  /** Changes only the options that it names. Null restores the default of one, or of all. */
  startOptions: z.record(requiredLine(64), requiredLine(64).nullable()).nullish(),
  /** Forgets the pinned identity and certificate, for a printer that was replaced or reset. */
  retrust: z.boolean().optional(),
  /**
   * The connection's `revision` at which the printer proved that it is now at `url`. The key, and the pinned
   * identity and certificate, are then kept.
   */
  provenAt: Count.optional(),
});
export type ConnectionSettings = z.output<typeof ConnectionSettings>;

const Connect = ConnectionSettings.extend({
  secret: EncryptedSecret.nullish(),
  cameraSecret: EncryptedSecret.nullish(),
  cameraPathSecret: EncryptedSecret.nullish(),
});
type Connect = z.output<typeof Connect>;

const UNPINNED = { identity: null, fingerprint: null, marks: NO_MARKS };
const UNSEEN = {
  ...UNPINNED,
  identified: false,
  identityInDoubt: false,
  machine: UNKNOWN_MACHINE,
  shown: null,
  external: null,
  failure: null,
};
const NEW_CONNECTION = {
  ...UNSEEN,
  lookalikes: [],
  recognisedAt: 0,
  secretName: null,
  owner: null,
  generation: 0,
  owedFiles: [],
  lastPrint: null,
  confirmation: null,
  failures: 0,
  knownFaults: [],
  faultRuns: [],
};

/**
 * A generation is at least the log index, so that no number is reused after a printer has been disconnected
 * and connected again.
 */
const nextGeneration = (generation: number, { index }: Meta) => Math.max(generation + 1, index);

/** Saves a connection together with its key. An omitted key is kept only if the address stays the same, or with `provenAt`. */
export const connectPrinter = command({ permission: 'printers.manage' }, Connect, (draft, settings, meta) => {
  const { id, secret, cameraSecret, cameraPathSecret } = settings;
  const printer = draft.get('printers', id);
  if (printer === undefined) return notFound('printers', id);
  if (printer.retired) return retired('printers', id);
  const isPrinting = (attemptOn(draft, printer)?.attempt.state ?? 'uploading') !== 'uploading';
  if (isPrinting && printer.connection !== null && printer.connection.kind !== settings.kind)
    return refuse({ code: 'printing', params: { kind: 'printer', id } });

  if (settings.provenAt !== undefined && settings.provenAt !== printer.connection?.revision)
    return refuse({ code: 'notSamePrinter', params: { printer: id } });
  const isSwap =
    printer.connection?.kind === settings.kind &&
    [...draft.all('printers')].some(
      (other) =>
        other.id !== id && other.connection !== null && isSameEndpoint(other.connection.url, settings.url),
    );
  const { connection, isNewMachine } = revisedConnection(
    printer.connection,
    settings,
    { isPrinting, isSwap },
    meta,
  );
  // A stored camera path is never sent to another device, so `rtsp://other/***` would name no stream.
  if (connection.cameraUrl?.endsWith(HIDDEN_PATH) && connection.cameraPathSecretNames === undefined)
    return refuse({ code: 'badAddress', params: { field: 'cameraUrl' } });
  const names = secretNamesOf(connection);
  deleteKeys(draft, printer, names);
  let refusal = checkUnique(draft, id, connection);
  for (const newSecret of [secret, cameraSecret, cameraPathSecret])
    if (newSecret && names.includes(newSecret.id)) refusal ??= storeSecret(draft, newSecret);
  if (refusal !== null) return refusal;
  const saved = withStartOptions(connection, printer.connection, settings);
  if (isNewMachine) endExternal(draft, id, meta.at);
  edit(draft, 'printers', id, { connection: saved });
  updateLookalikes(draft, meta.at);
  if (isNewMachine) occupyPlate(draft, id, null);
  const action = saved.revision === printer.connection?.revision ? 'printer.startOptions' : 'printer.connect';
  draft.event = { action, printer: id, note: connection.url };
  return accept(id);
});

/**
 * Returns the connection with new settings. A new address normally forgets the pinned identity. The pins are kept in
 * mid-print, and while another printer still has the new address (`isSwap`), because that address must then lead to the
 * same machine.
 */
function revisedConnection(
  old: Connection | null,
  settings: Connect,
  { isPrinting, isSwap }: Readonly<{ isPrinting: boolean; isSwap: boolean }>,
  meta: Meta,
) {
  const { trial, commands, cameraPathSecretNames, ...base } = { ...NEW_CONNECTION, ...old };
  const { kind, traits, url, serial, secret } = settings;
  const hasMoved = old?.kind !== kind || (old.url !== url && settings.provenAt === undefined);
  const isReplaced = settings.retrust === true || (serial ?? base.identity) !== base.identity;
  const isNewMachine = (hasMoved || isReplaced) && !isPrinting;
  const generation = nextGeneration(base.generation, meta);
  const connection: Connection = {
    ...base,
    ...(isNewMachine ? UNSEEN : commands && { commands }),
    // Automatic switch-off is disabled, because the plug may still feed the old machine, and the new one's
    // status says nothing about that.
    ...(isNewMachine && old?.plug && { plug: { ...old.plug, autoOff: null } }),
    history:
      old && !isNewMachine
        ? old.history
        : { since: meta.at, keys: null, importSince: null, importedKey: null },
    ...(isSwap && { identity: base.identity, fingerprint: base.fingerprint, marks: base.marks }),
    ...(isReplaced && UNPINNED),
    ...(hasMoved && { secretName: null }),
    ...(secret !== undefined && { secretName: secret?.id ?? null }),
    ...revisedCamera(old, settings),
    ...(serial && { identity: serial }),
    ...(trial && old?.kind === kind && !isReplaced && keptTrial(trial, traits, isNewMachine)),
    kind,
    traits,
    url,
    generation,
    revision: generation,
  };
  return { connection, isNewMachine };
}

/**
 * Keeps the record of a trial print. At a new address, it counts again once the printer reports the same serial number.
 */
const keptTrial = (trial: NonNullable<Connection['trial']>, traits: Traits, isNewMachine: boolean) =>
  !isNewMachine || (traits.uniqueIdentity && trial.identity !== null) ? { trial } : {};

const originOf = (url: string | null) => /^\w+:\/\/[^/?]+/.exec(url ?? '')?.[0];
const hostOf = (url: string | null) => originOf(url)?.replace(/^\w+:\/\/|:\d+$/g, '');

/**
 * Returns the camera's address, and the secret names of its login and path. An omitted login or path is kept
 * only if the camera is the same.
 */
function revisedCamera(old: Connection | null, settings: Connect) {
  const { cameraUrl = old?.cameraUrl ?? null, cameraSecret, cameraPathSecret } = settings;
  if (cameraUrl === null) return { cameraUrl, cameraSecretName: null };
  const kept = isSameCamera(old, settings, cameraUrl) ? old : null;
  const cameraSecretName = (cameraSecret === undefined ? kept?.cameraSecretName : cameraSecret?.id) ?? null;
  const cameraPathSecretNames = cameraPathSecret ? [cameraPathSecret.id] : kept?.cameraPathSecretNames;
  return {
    cameraUrl,
    cameraSecretName,
    ...(cameraUrl.endsWith(HIDDEN_PATH) && cameraPathSecretNames && { cameraPathSecretNames }),
  };
}

/**
 * Whether an address is that of the stored camera. Another host or port means another device, unless the camera has
 * moved with a printer that has proved its identity.
 */
function isSameCamera(old: Connection | null, { url, provenAt }: ConnectionSettings, cameraUrl: string) {
  if (old === null || originOf(old.cameraUrl) === originOf(cameraUrl)) return true;
  return (
    provenAt !== undefined && hostOf(old.cameraUrl) === hostOf(old.url) && hostOf(cameraUrl) === hostOf(url)
  );
}

/**
 * Applies changes to the start options. They are read at each start, so changing only them keeps the
 * revision, and does not interrupt the session or an upload.
 */
function withStartOptions(
  { startOptions: stored, ...revised }: Connection,
  old: Connection | null,
  { startOptions: changes, retrust }: ConnectionSettings,
): Connection {
  const merged = { ...(old?.kind === revised.kind && changes !== null && stored), ...changes };
  const chosen = Object.entries(merged).filter((entry): entry is [string, string] => entry[1] !== null);
  const numbers = old && { revision: old.revision, generation: old.generation };
  const isOnlyChange =
    changes !== undefined && !retrust && isSameValue({ ...revised, ...numbers, startOptions: stored }, old);
  return {
    ...revised,
    ...(isOnlyChange && numbers),
    ...(chosen.length > 0 && { startOptions: Object.fromEntries(chosen) }),
  };
}

/**
 * Refuses a second record for the same machine. Each record would believe that it knows the state of the
 * plate.
 */
function checkUnique(
  draft: Draft,
  id: Id,
  { kind, traits, url, identity, marks }: Connection,
  isFirstContact = false,
): CommandResult | null {
  const hasSerial = identity !== null && traits.uniqueIdentity;
  // Two printers with different identities may share an address for a while, since swapped addresses are
  // corrected one at a time. Only the record with the right identity connects.
  const isDistinct = (other: Connection) =>
    identity !== null && other.identity !== null && !looksAlike(other, { identity, marks });
  const isSame = (other: Connection) =>
    (isSameEndpoint(other.url, url) && !isDistinct(other)) ||
    (hasSerial && other.identity === identity) ||
    (isFirstContact && isSameMachine(other, { kind, identity, marks }));
  const [printer] = [...draft.all('printers')]
    .filter((other) => other.id !== id && other.connection !== null && isSame(other.connection))
    .map((other) => other.id)
    .sort(byId);
  return printer === undefined ? null : refuse({ code: 'duplicatePrinter', params: { printer } });
}

const secretNamesOf = (connection: Connection | null) => [
  connection?.secretName,
  connection?.cameraSecretName,
  ...(connection?.cameraPathSecretNames ?? []),
  connection?.plug?.secretName,
];

function deleteKeys(draft: Draft, { connection }: Printer, kept = secretNamesOf(null)): void {
  for (const name of secretNamesOf(connection))
    if (name && !kept.includes(name) && draft.get('secrets', name) !== undefined)
      draft.remove('secrets', name);
}

/** Returns the printer to the manual workflow. It works in mid-print too, since the printer may be gone for good. */
export function removeConnection(draft: Draft, printer: Printer, meta: Meta): void {
  const print = attemptOn(draft, printer);
  if (print !== undefined) abandonAttempt(draft, print, meta);
  endExternal(draft, printer.id, meta.at);
  deleteKeys(draft, printer);
  edit(draft, 'printers', printer.id, { connection: null });
  updateLookalikes(draft, meta.at);
}

export const disconnectPrinter = command(
  {
    permission: 'printers.manage',
    summary: 'Remove the connection and its key. A running print is not stopped.',
  },
  ById,
  (draft, { id }, meta) => {
    const printer = draft.get('printers', id);
    if (printer === undefined) return notFound('printers', id);
    if (printer.connection === null) return accept(id);
    removeConnection(draft, printer, meta);
    draft.event = { action: 'printer.disconnect', printer: id, note: '' };
    return accept(id);
  },
);

export const dismissFailure = command(
  {
    permission: 'prints.control',
    summary:
      'Dismiss the reason why the last print failed, and the notice that a tool map could not be restored.',
  },
  ById,
  (draft, { id }) => {
    const printer = draft.get('printers', id);
    if (printer === undefined) return notFound('printers', id);
    if (printer.connection === null) return accept(id);
    const { mapRefused, ...connection } = printer.connection;
    return edit(draft, 'printers', id, { connection: { ...connection, failure: null } });
  },
);

const AtGeneration = z.object({ printer: Id, generation: Count });

export const MAX_ASSIGNMENTS = 500;
const Assignment = AtGeneration.extend({ owner: z.string().min(1).max(64).nullable() });

/** Assigns owners, skipping printers whose generation has changed. The result's `ids` are the printers not skipped. */
export const assignOwners = command(
  { permission: null },
  z.object({ assignments: z.array(Assignment).max(MAX_ASSIGNMENTS).readonly() }),
  (draft, { assignments }, meta) => {
    const ids: Id[] = [];
    for (const { printer, generation, owner } of assignments) {
      const record = printerAt(draft, printer, generation);
      if (record === undefined) continue;
      if (record.connection.owner !== null) renameUpload(draft, record, meta);
      editConnection(draft, printer, { owner, generation: nextGeneration(generation, meta) });
      ids.push(printer);
    }
    return { ok: true, id: ids[0] ?? '', ids };
  },
);

const Reported = reportedText().nullable();
const Description = AtGeneration.extend({
  traits: Traits,
  identity: Reported,
  fingerprint: Reported,
  marks: Marks.optional(),
  maker: Reported,
  model: Reported,
  nozzleUm: Count.nullable(),
  slots: Count.nullable(),
});

/**
 * Stores the printer's identity and certificate if none is pinned yet, and the traits of the owner's driver,
 * which an update may have changed. It adds any slots that the record lacks. On first contact, it also fills
 * in the printer's details.
 */
export const identifyPrinter = command({ permission: null }, Description, (draft, body, meta) => {
  const printer = printerAt(draft, body.printer, body.generation);
  if (printer === undefined) return STALE_REPORT;
  const { identity, fingerprint, identified } = printer.connection;
  const connection = {
    ...printer.connection,
    traits: body.traits,
    identity: identity ?? body.identity,
    fingerprint: fingerprint ?? body.fingerprint,
    marks: mergeMarks(printer.connection.marks, body.marks),
    identified: true,
  };
  const slots = Math.max(printer.slots, Slots.safeParse(body.slots).data ?? 1);
  const result =
    checkUnique(draft, printer.id, connection, !identified) ??
    edit(draft, 'printers', printer.id, {
      connection,
      slots,
      ...(!identified && missingDetails(printer, body)),
    });
  if (result.ok) updateLookalikes(draft, meta.at);
  return result;
});

/**
 * The reported details that the printer's record lacks. What a person entered stays, because a printer's profile is
 * often left at its defaults.
 */
function missingDetails(printer: Printer, reported: z.output<typeof Description>): Partial<Printer> {
  const nozzleUm = Nozzle.safeParse(reported.nozzleUm).data;
  return {
    ...(isGenericModel(printer.model) && {
      maker: printerFields.maker.schema.safeParse(reported.maker).data,
      model: printerFields.model.schema.safeParse(reported.model).data,
    }),
    ...(printer.nozzlesUm.length === 0 && nozzleUm !== undefined && { nozzlesUm: [nozzleUm] }),
  };
}

/** Records a printer's nozzles and slots once they have settled. It adds any slots that the record lacks. */
export const reportMachine = command(
  { permission: null },
  AtGeneration.extend({ machine: Machine }),
  (draft, body) => {
    const printer = printerAt(draft, body.printer, body.generation);
    if (printer === undefined) return STALE_REPORT;
    const slots = Math.max(printer.slots, Slots.safeParse(slotCount(printer, body.machine)).data ?? 1);
    draft.event = 'unlogged';
    edit(draft, 'printers', printer.id, {
      slots,
      connection: { ...printer.connection, machine: body.machine },
    });
    followTrays(draft, printer.id, printer.connection.machine.trays);
    return accept(printer.id);
  },
);

export const recordFileRemoved = command(
  { permission: null },
  AtGeneration.extend({ name: reportedText() }),
  (draft, body) => {
    const printer = printerAt(draft, body.printer, body.generation);
    if (printer === undefined) return STALE_REPORT;
    editConnection(draft, printer.id, {
      owedFiles: printer.connection.owedFiles.filter((name) => name !== body.name),
    });
    return accept(printer.id);
  },
);
