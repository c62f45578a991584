/**
 * The lowest role that may send each command. It is written by hand, without reference to the declared permissions, so
 * that a wrong declaration fails the tests. A client command on the shop's records needs an operator unless it is
 * listed here. The types require a case for every other command.
 */
import type { MembershipAction } from '#shared/contract/membership.ts';
import { ALL_COMMANDS, type InternalCommand, type SingleInput } from '#shared/domain/commands.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { token, user } from '#shared/domain/testing/people.ts';
import { TAG_FIELD } from '#shared/domain/testing/spoolman.ts';
import { WALKTHROUGH_LOG } from '#shared/domain/testing/walkthrough.ts';

const LEVELS = ['viewer', 'submitter', 'operator', 'admin', 'owner', 'nobody'] as const;
export type Level = (typeof LEVELS)[number];
export const reaches = (level: Level, lowest: Level) => LEVELS.indexOf(level) >= LEVELS.indexOf(lowest);

type AnyCommand = SingleInput | InternalCommand;
type CasesOf<U extends AnyCommand> = {
  [C in U as C['type']]: readonly [lowest: Level, body: Omit<C, 'type'>];
};
type RecordCommand = Extract<
  SingleInput,
  {
    type: `${'filament' | 'spool' | 'printer' | 'task' | 'job' | 'file' | 'order' | 'product' | 'part'}.${string}`;
  }
>;
type Cases = Partial<CasesOf<RecordCommand>> & CasesOf<Exclude<AnyCommand, RecordCommand>>;

/** No such record exists, so most permitted commands are refused and leave the shop as it was. */
const id = 'missing';
const holdings = { holder: 'node-1', ids: [fileId(id)] };
const traits = { formats: ['gcode'], uniqueIdentity: false } as const;
const aboutPrinter = { printer: id, generation: 1 };
const aboutSlice = { part: id, profile: null, source: id, holder: 'node-1' };
const aboutPrint = { print: id, generation: 1 };

const CASES: Cases = {
  'dispatch.pause': ['operator', { paused: false }],
  'job.create': ['submitter', { file: 'a.gcode', material: 'PLA', weightMg: 1 }],
  'job.repeat': ['submitter', { job: id }],
  'job.edit': ['submitter', { id }],
  'job.cancel': ['submitter', { id }],
  'order.create': ['submitter', { customer: 'Ada', lines: [{ fileId: id, quantity: 1 }] }],
  'part.create': ['submitter', { name: id, plates: [{ fileId: id }] }],
  'part.edit': ['submitter', { id }],
  'part.setPlate': ['submitter', { id, fileId: id }],
  'order.cancel': ['submitter', { id }],
  'part.slice': ['submitter', { id }],
  'slicer.report': ['nobody', { id, programs: [] }],
  'slicer.test': ['nobody', { id, profile: '0'.repeat(64), build: '', version: '', problem: null }],
  'renderer.report': ['nobody', { id, version: null }],
  'render.finishSample': ['nobody', { ...aboutSlice, file: file('a.stl') }],
  'render.finish': ['nobody', { ...aboutSlice, file: file('a.stl') }],
  'order.fill': ['submitter', { id, line: 1, fileId: id }],
  'part.addTemplate': ['admin', { name: id, source: 'cube(1);' }],
  'part.setTemplate': ['admin', { id, source: 'cube(1);' }],
  'mix.request': [
    'nobody',
    { profile: fileId(id), members: ['a', 'b'].map((job) => ({ job, quantity: 1 })) },
  ],
  'mix.finish': ['nobody', { ...aboutSlice, file: file('a.gcode') }],
  'file.mix': ['operator', { id: fileId(id), parts: [{ part: id, quantity: 1 }] }],
  'slice.claim': ['nobody', { ...aboutSlice, percent: 0, replaces: null }],
  'slice.fail': ['nobody', { ...aboutSlice, problem: { code: 'failed', detail: '' } }],
  'slice.finish': [
    'nobody',
    { ...aboutSlice, file: file('a.gcode'), quantity: 1, isFull: false, warnings: [] },
  ],
  'part.revise': ['submitter', { id, model: id, oldPartsGood: false }],
  'part.merge': ['submitter', { id, parts: [id] }],
  'file.add': ['submitter', file('a.gcode')],
  'file.attach': ['submitter', { id: fileId(id), name: 'a.pdf', sizeBytes: 1, holder: 'node-1' }],
  'file.scan': ['nobody', { id: fileId(id), plates: [] }],
  'file.addHolder': ['nobody', holdings],
  'file.removeHolder': ['nobody', holdings],
  'file.evict': ['nobody', { holder: 'node-1', id: fileId(id), others: [] }],
  'folder.watch': ['admin', { workstation: id, path: '/plates', includeExisting: false }],
  'folder.stop': ['admin', { workstation: id }],
  'folder.include': ['admin', { workstation: id }],
  'folder.dismiss': ['operator', { file: fileId(id) }],
  'folder.skip': ['nobody', { workstation: id, ids: [] }],
  'folder.report': ['nobody', { workstation: id, path: '/plates', problem: null, skipped: 0, rejected: [] }],
  'folder.import': ['nobody', { workstation: id, fileId: fileId(id), name: id, plates: [] }],
  'printer.connect': ['operator', { id, kind: 'moonraker', traits, url: 'http://voron.local' }],
  'printer.setPlug': ['operator', { id, plug: null }],
  'printer.power': ['nobody', { ...aboutPrinter, revision: 0, after: null, event: 'idle' }],
  'printer.wake': ['nobody', { printer: id, job: id }],
  'printer.energy': ['nobody', { ...aboutPrinter, revision: 0, print: null, counterWh: 0, beforeWh: null }],
  'printer.assign': ['nobody', { assignments: [] }],
  'printer.identify': [
    'nobody',
    {
      ...aboutPrinter,
      traits,
      identity: null,
      fingerprint: null,
      maker: null,
      model: null,
      nozzleUm: null,
      slots: null,
    },
  ],
  'printer.report': [
    'nobody',
    { ...aboutPrinter, machine: { nozzles: [], trays: [], toolMapping: 'fixed' } },
  ],
  'printer.commands': ['nobody', { ...aboutPrinter, commands: {} }],
  'printer.traySet': ['nobody', { spool: id, printer: id, slot: 1 }],
  'printer.run': ['nobody', { ...aboutPrinter, file: null, shows: 'nothing' }],
  'printer.pastRun': ['nobody', { printer: id, file: null }],
  'printer.markHistory': ['nobody', aboutPrinter],
  'printer.gap': ['nobody', { ...aboutPrinter, from: 0, to: 0 }],
  'printer.importHistory': ['operator', { id, days: 1 }],
  'printer.observe': ['nobody', { seen: [], lost: [], at: 0, observedBy: { workstation: id, uptimeMs: 0 } }],
  'printer.logControl': ['nobody', { printer: id, action: 'pause', name: '', at: 0, operator: '' }],
  'printer.startPreheat': ['nobody', { printer: id, targets: [{ heater: 'bed', target: 60 }] }],
  'printer.mapRestored': ['nobody', { printer: id, generation: 0 }],
  'printer.consent': ['nobody', { printer: id, generation: 0, after: [], targets: [], leftOn: [] }],
  'printer.endPreheat': ['nobody', { printer: id, until: 0 }],
  'clock.confirm': ['admin', {}],
  'printer.restarted': ['nobody', { printer: id }],
  'printer.fault': [
    'nobody',
    { printer: id, fault: { kind: 'firmware', code: '', text: '' }, run: null, source: 'report' },
  ],
  'printer.faultsEnded': ['nobody', { ...aboutPrinter, keys: [] }],
  'job.dispatch': ['nobody', { id, printer: id, after: null, decision: 'next' }],
  'printer.fileRemoved': ['nobody', { ...aboutPrinter, name: id }],
  'print.accept': ['operator', { id }],
  'print.fail': ['operator', { id }],
  'print.cancel': ['operator', { id }],
  'print.dismissAlarm': ['operator', { id }],
  'print.correct': ['operator', { id }],
  'print.assign': ['operator', { id, job: null }],
  'print.advance': ['nobody', { ...aboutPrint, from: 'uploading', to: 'starting' }],
  'print.release': ['nobody', { ...aboutPrint, from: 'uploading', reason: { code: 'busy', detail: '' } }],
  'print.meter': ['nobody', { ...aboutPrint, reading: { usage: [], duration: null, skippedParts: 0 } }],
  'print.photo': ['nobody', { print: id, at: 0 }],
  'print.watch': ['nobody', { print: id }],
  'print.alarm': ['nobody', { print: id, seenBy: 'detector', photoAt: null }],
  'print.notePause': ['nobody', { print: id, pause: 'done' }],
  'print.linkFile': ['nobody', { print: id, fileId: id, plateIndex: null }],
  'print.end': ['nobody', { ...aboutPrint, outcome: 'done' }],
  'spoolman.addVendor': ['operator', { name: id }],
  'spoolman.updateVendor': ['operator', { vendor: 1 }],
  'spoolman.deleteVendor': ['operator', { vendor: 1 }],
  'spoolman.deleteFilament': ['operator', { id }],
  'spoolman.addFilament': ['operator', { material: 'PLA', colour: 'Red' }],
  'spoolman.updateFilament': ['operator', { id }],
  'spoolman.addSpool': ['operator', { filament: id }],
  'spoolman.updateSpool': ['operator', { id }],
  'spoolman.use': ['operator', { id, mg: 1 }],
  'spoolman.replaceFields': ['operator', { entity: 'spool', fields: [] }],
  'spoolman.renameLocation': ['operator', { from: id, to: id }],
  'spoolman.renameValue': ['operator', { key: id, from: '"a"', to: '"b"' }],
  'spoolman.saveSetting': ['operator', { key: 'currency', value: null }],
  'spoolman.saveField': ['operator', { field: TAG_FIELD }],
  'spoolman.deleteField': ['operator', { entity: 'spool', key: id }],
  'activity.undo': ['operator', { id }],
  'settings.edit': ['admin', {}],
  'settings.correctPrice': ['admin', { price: 'filament', of: id, wrong: 2, right: 1 }],
  'settings.deleteOrderFiles': ['admin', { before: 0 }],
  'settings.importSpoolman': ['operator', {}],
  'user.create': ['admin', user('Eve', 'admin')],
  'user.edit': ['admin', { id }],
  'user.setCredentials': ['admin', { id }],
  'user.remove': ['admin', { id }],
  'user.removeAll': ['owner', {}],
  'token.create': ['admin', token('Script', 'admin')],
  'token.revoke': ['admin', { id }],
  'secret.set': ['admin', { id, keyId: '0'.repeat(64), ciphertext: 'AAAA' }],
  'secret.delete': ['admin', { id }],
  'secret.deleteAll': ['admin', {}],
  'channel.save': [
    'admin',
    {
      id,
      settings: {
        name: id,
        enabled: true,
        events: [],
        language: 'en',
        topicPrefix: id,
        photos: false,
        homeAssistant: false,
        discoveryPrefix: id,
      },
    },
  ],
  'store.save': ['admin', { id, settings: {} }],
  'store.remove': ['admin', { id }],
  'detector.connect': ['admin', { url: 'http://printguard.local', secret: null }],
  'detector.disconnect': ['admin', {}],
  'store.report': ['nobody', { id, secretName: id }],
  'store.markWrittenBack': ['nobody', { id }],
  'store.dismiss': ['operator', { store: id, notices: 'printed' }],
  'store.answerPayment': ['operator', { method: id, printUnpaid: true }],
  'store.ignore': ['operator', { sku: id }],
  'order.sync': [
    'nobody',
    {
      store: id,
      order: { ref: id, number: id, status: 'paid', modifiedAt: 0, paidAt: 0, customer: '', lines: [] },
    },
  ],
  'channel.remove': ['admin', { id }],
  'channel.report': ['nobody', { id, secretName: id, position: null, problem: null }],
  'alerts.update': ['nobody', { raise: [], clear: [] }],
};

export const COMMAND_CASES = (Object.keys(ALL_COMMANDS) as AnyCommand['type'][]).map((type) => {
  const [lowest, body] = CASES[type] ?? ['operator', WALKTHROUGH_LOG.find((step) => step.type === type)];
  if (body === undefined) throw new Error(`${type} has no step in the walkthrough`);
  return { lowest, command: { ...body, type } as AnyCommand };
});

const name = 'Office';
const address = { host: '127.0.0.1', port: 7100 };

const ACTIONS: { [A in MembershipAction as A['action']]: Omit<A, 'action'> } = {
  create: { shop: name, name },
  join: { name, clusterId: id },
  joinAt: { name, address },
  joinWith: { name, invitation: id },
  confirm: {},
  cancel: {},
  approve: { id },
  decline: { id },
  invite: { label: '', kind: 'invitation', uses: 1, hours: 1 },
  revoke: { id },
  clearWarning: { id },
  rename: { id, name },
  pin: { id, pinned: true },
  find: { id, address },
  remove: { id },
  replace: { id, by: id },
  leave: {},
  startOver: {},
  previewRecovery: {},
  recover: {},
  rejoin: {},
  staySeparate: {},
  confirmClock: {},
};

/** All of them need an admin. */
export const MEMBERSHIP_ACTIONS = Object.entries(ACTIONS).map(
  ([action, body]) => ({ ...body, action }) as MembershipAction,
);
