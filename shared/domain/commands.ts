/** The command registry, and the types and schemas derived from it. */
import { z } from 'zod';
import { sumBy } from '../lib/arrays.ts';
import {
  createFilament,
  editFilament,
  markFilamentOrdered,
  restoreFilament,
  retireFilament,
} from './filaments/handlers.ts';
import { enterGap } from './journal/gaps.ts';
import { approveJob, declineJob } from './jobs/approval.ts';
import { handOverJob } from './jobs/hand-over.ts';
import { createJob, editJob, holdJob, repeatJob } from './jobs/handlers.ts';
import {
  clearPrinter,
  createPrinter,
  editPrinter,
  maintainPrinter,
  restorePrinter,
  retirePrinter,
} from './printers/handlers.ts';
import { confirmIdentity } from './printers/lookalikes.ts';
import { addSpoolFromTray, linkSpool, recordTraySet, setFilament } from './printers/slot-handlers.ts';
import { assignPrint } from './prints/assignment.ts';
import { correctPrint } from './prints/correction.ts';
import { backdateLoad } from './spools/backdate.ts';
import { changeSpool } from './printers/continue-print.ts';
import { cancelJob, failJob, finishJob } from './prints/handlers.ts';
import { importHistory, markHistory } from './prints/history.ts';
import { linkFile, meterPrint, recordPastRun, recordRun } from './prints/outside.ts';
import { dismissAlarm, notePause, noteWatched, raiseAlarm } from './prints/alarms.ts';
import { notePhoto } from './prints/photo.ts';
import { rejectParts } from './prints/rejects.ts';
import { scanFile } from './prints/scan.ts';
import { cancelPrint, failPrint } from './prints/resolution.ts';
import { replaceSpool } from './printers/spool-change.ts';
import { startJob } from './prints/start.ts';
import { dispatchJob, observePrinters, pauseDispatch, recordRestart } from './dispatch/handlers.ts';
import { recordCommands, refillPrinter } from './ejection/handlers.ts';
import { addAttachment } from './orders/attachments.ts';
import { cancelOrder } from './orders/cancel.ts';
import { acceptQuote, createOrder, editOrder, requeueOrder } from './orders/handlers.ts';
import { createProduct, editProduct, restoreProduct, retireProduct } from './catalogue/handlers.ts';
import { importOrder, importPart, importProduct } from './orders/imports.ts';
import { moveJob } from './jobs/queue.ts';
import { completeTask, createTask, editTask, restoreTask, retireTask } from './maintenance/handlers.ts';
import {
  createSpool,
  editSpool,
  moveSpool,
  restoreSpool,
  retireSpool,
  weighSpool,
} from './spools/handlers.ts';
import { addFile, addHolder, evictFile, removeHolder } from './files/handlers.ts';
import * as folder from './folder/handlers.ts';
import { deleteField, replaceFields, saveField } from './spoolman/extra-fields.ts';
import { addFilament, deleteFilament, updateFilament } from './spoolman/filaments.ts';
import { importSpoolman } from './spoolman/imports.ts';
import { renameLocation, renameValue } from './spoolman/rename.ts';
import { saveSetting } from './spoolman/settings.ts';
import { addVendor, deleteVendor, updateVendor } from './spoolman/vendors.ts';
import * as spoolman from './spoolman/handlers.ts';
import { useExactly } from './spoolman/use.ts';
import { answerProduct } from './catalogue/answers.ts';
import { countPart } from './inventory/count.ts';
import { deleteFile } from './parts/delete-file.ts';
import { editFile } from './parts/files.ts';
import { createPart, editPart, mergeParts, receivePart, setPlate } from './parts/handlers.ts';
import { revisePart } from './parts/versions.ts';
import * as slicing from './slicing/handlers.ts';
import { acceptPrint } from './prints/substitutes.ts';
import {
  answerPaymentMethod,
  dismissNotices,
  ignoreInOrders,
  markWrittenBack,
  removeStore,
  reportStore,
  saveStore,
} from './stores/handlers.ts';
import { syncOrder } from './stores/sync.ts';
import { addTemplate, finishRender, finishSample, setTemplate } from './templates/handlers.ts';
import { deleteOrderFiles } from './orders/old-files.ts';
import { fillOrder } from './orders/fill.ts';
import { undoActivity } from './undo/undo.ts';
import { logControl } from './printers/control-log.ts';
import { endPreheat, recordConsent, startPreheat } from './printers/preheat.ts';
import { recordMapRestored } from './printers/tool-map.ts';
import { recordEnergy } from './power/energy.ts';
import { recordPower, savePlug, wakePrinter } from './power/handlers.ts';
import { editShopSettings } from './inventory/shop-colours.ts';
import { confirmClock } from './settings/handlers.ts';
import {
  createToken,
  createUser,
  editUser,
  removeAllUsers,
  removeUser,
  revokeToken,
  setCredentials,
} from './access/handlers.ts';
import { deleteAllSecrets, deleteSecret, setSecret } from './secrets/handlers.ts';
import { connectDetector, disconnectDetector } from './detector/handlers.ts';
import {
  assignOwners,
  connectPrinter,
  disconnectPrinter,
  dismissFailure,
  identifyPrinter,
  recordFileRemoved,
  reportMachine,
} from './printers/connection-handlers.ts';
import { forgetFaults, latchFault, releasePrinter } from './printers/faults.ts';
import { advanceAttempt, endAttempt, releaseAttempt, requeuePrint, stopPrint } from './prints/attempts.ts';
import { removeChannel, reportDelivery, saveChannel, updateAlerts } from './notifications/handlers.ts';
import { correctPrice } from './costing/correct-price.ts';
import { refundOrder } from './orders/refunds.ts';
import { rejectOrderParts } from './orders/rejects.ts';
import { returnOrderParts } from './orders/returns.ts';
import { deliverOrder, setPostage, shipOrder } from './orders/shipping.ts';
import * as mixing from './slicing/mix-handlers.ts';
import { reportRenderer, reportSlicers, reportTest } from './slicing/program-handlers.ts';

/** The commands that clients can send. Each is declared with `command(options, schema, handler)`. */
export const COMMANDS = {
  'filament.create': createFilament,
  'filament.edit': editFilament,
  'filament.markOrdered': markFilamentOrdered,
  'filament.retire': retireFilament,
  'filament.restore': restoreFilament,
  'spool.create': createSpool,
  'spool.edit': editSpool,
  'spool.weigh': weighSpool,
  'spool.backdate': backdateLoad,
  'spool.move': moveSpool,
  'spool.link': linkSpool,
  'spool.retire': retireSpool,
  'spool.restore': restoreSpool,
  'printer.create': createPrinter,
  'printer.edit': editPrinter,
  'printer.clear': clearPrinter,
  'printer.refill': refillPrinter,
  'printer.changeSpool': replaceSpool,
  'printer.addSpool': addSpoolFromTray,
  'printer.setFilament': setFilament,
  'printer.maintain': maintainPrinter,
  'printer.disconnect': disconnectPrinter,
  'printer.dismiss': dismissFailure,
  'printer.importHistory': importHistory,
  'printer.recognise': confirmIdentity,
  'printer.release': releasePrinter,
  'printer.retire': retirePrinter,
  'printer.restore': restorePrinter,
  'task.create': createTask,
  'task.edit': editTask,
  'task.complete': completeTask,
  'task.retire': retireTask,
  'task.restore': restoreTask,
  'job.create': createJob,
  'job.repeat': repeatJob,
  'job.edit': editJob,
  'job.move': moveJob,
  'job.hold': holdJob,
  'job.approve': approveJob,
  'job.decline': declineJob,
  'job.start': startJob,
  'job.changeSpool': changeSpool,
  'job.finish': finishJob,
  'job.fail': failJob,
  'job.stop': stopPrint,
  'job.requeue': requeuePrint,
  'job.reject': rejectParts,
  'job.handOver': handOverJob,
  'job.cancel': cancelJob,
  'print.fail': failPrint,
  'print.cancel': cancelPrint,
  'print.dismissAlarm': dismissAlarm,
  'print.correct': correctPrint,
  'print.assign': assignPrint,
  'print.accept': acceptPrint,
  'order.create': createOrder,
  'order.edit': editOrder,
  'order.accept': acceptQuote,
  'order.requeue': requeueOrder,
  'order.fill': fillOrder,
  'order.reject': rejectOrderParts,
  'order.ship': shipOrder,
  'order.deliver': deliverOrder,
  'order.setPostage': setPostage,
  'order.return': returnOrderParts,
  'order.refund': refundOrder,
  'order.cancel': cancelOrder,
  'order.import': importOrder,
  'product.create': createProduct,
  'product.edit': editProduct,
  'product.answer': answerProduct,
  'product.retire': retireProduct,
  'product.restore': restoreProduct,
  'product.import': importProduct,
  'part.create': createPart,
  'part.edit': editPart,
  'part.setPlate': setPlate,
  'part.merge': mergeParts,
  'part.revise': revisePart,
  'part.slice': slicing.slicePart,
  'part.approve': slicing.approveSlice,
  'part.cancelSlicing': slicing.cancelSlicing,
  'part.addTemplate': addTemplate,
  'part.setTemplate': setTemplate,
  'part.count': countPart,
  'part.receive': receivePart,
  'part.import': importPart,
  'dispatch.pause': pauseDispatch,
  'file.edit': editFile,
  'file.mix': mixing.mixFile,
  'file.delete': deleteFile,
  'folder.stop': folder.stopWatching,
  'folder.include': folder.includeExisting,
  'folder.dismiss': folder.dismissFile,
  'store.dismiss': dismissNotices,
  'store.answerPayment': answerPaymentMethod,
  'store.ignore': ignoreInOrders,
  'activity.undo': undoActivity,
  'settings.edit': editShopSettings,
  'settings.correctPrice': correctPrice,
  'settings.deleteOrderFiles': deleteOrderFiles,
  'settings.importSpoolman': importSpoolman,
} as const;

export type CommandType = keyof typeof COMMANDS;

/** The body schema of each command. */
export const Commands = Object.fromEntries(
  Object.entries(COMMANDS).map(([type, { schema }]) => [type, schema]),
) as {
  readonly [T in CommandType]: (typeof COMMANDS)[T]['schema'];
};

/**
 * Maximum commands in a batch (one atomic import), sized to fit a log entry without stalling the event loop.
 */
export const MAX_BATCH = 1_000;
/** Maximum number of spool records that one batch may create. */
export const MAX_BATCH_SPOOLS = 2_000;

type CommandBody<T extends CommandType> = z.output<(typeof Commands)[T]>;
/** A validated command other than a batch. */
export type SingleCommand = { [T in CommandType]: Readonly<{ type: T } & CommandBody<T>> }[CommandType];
/** A single command before defaults and validation. */
export type SingleInput = {
  [T in CommandType]: Readonly<{ type: T } & z.input<(typeof Commands)[T]>>;
}[CommandType];
/** Commands applied in order, atomically. */
export type Batch = Readonly<{ type: 'batch'; commands: readonly SingleCommand[] }>;
/** A validated command. */
export type Command = SingleCommand | Batch;
/** A command before defaults and validation. */
export type CommandInput = SingleInput | Readonly<{ type: 'batch'; commands: readonly SingleInput[] }>;

/** The field that receives the ID in a command's REST path. */
export const idField = (type: CommandType) => COMMANDS[type].route?.idField ?? 'id';

/** Builds a command from the path's ID, if any, and a body that matches its schema. */
export function toCommand(type: CommandType, id: string | undefined, body: object): CommandInput {
  return { ...body, ...(id !== undefined && { [idField(type)]: id }), type } as CommandInput;
}

/** The schema of each single command, including its `type`. */
const OPTIONS = Object.entries(Commands).map(([type, body]) => body.extend({ type: z.literal(type) }));

/**
 * Any single command, discriminated by `type`. Unknown fields are dropped. The cast is needed because
 * TypeScript cannot infer the union from a mapped array.
 */
export const SingleSchema = z.discriminatedUnion('type', OPTIONS as never) as unknown as z.ZodType<
  SingleCommand,
  SingleInput
>;

/** Builds a batch schema that parses each command with `single`. */
export const batchSchema = (single: typeof SingleSchema) =>
  z.object({
    type: z.literal('batch'),
    commands: z
      .array(single.refine(({ type }) => COMMANDS[type].batchable !== false, 'cannot be part of a batch'))
      .min(1, 'must not be empty')
      .max(MAX_BATCH, `must be at most ${MAX_BATCH} commands`)
      .refine(
        (commands) => countCreatedSpools(commands) <= MAX_BATCH_SPOOLS,
        `must create at most ${MAX_BATCH_SPOOLS} spools`,
      ),
  });

/** Counts the spools that the commands create. One small command can create hundreds. */
export function countCreatedSpools(commands: readonly SingleCommand[]): number {
  return sumBy(commands, (command) => (command.type === 'spool.create' ? command.count : 0));
}

/** Any single command or batch. */
export const CommandSchema = z.discriminatedUnion('type', [
  ...OPTIONS,
  batchSchema(SingleSchema),
] as never) as unknown as z.ZodType<Command, CommandInput>;

/** Commands that a workstation builds itself. They are not in `CommandSchema`, so clients cannot send them. */
const INTERNAL_COMMANDS = {
  'file.add': addFile,
  'file.attach': addAttachment,
  'file.scan': scanFile,
  'file.addHolder': addHolder,
  'file.removeHolder': removeHolder,
  'file.evict': evictFile,
  'slicer.report': reportSlicers,
  'slicer.test': reportTest,
  'mix.request': mixing.requestMix,
  'mix.finish': mixing.finishMix,
  'slice.claim': slicing.claimSlice,
  'slice.fail': slicing.failSlice,
  'slice.finish': slicing.finishSlice,
  'renderer.report': reportRenderer,
  'render.finish': finishRender,
  'render.finishSample': finishSample,
  'folder.watch': folder.watchFolder,
  'folder.skip': folder.skipFiles,
  'folder.report': folder.reportFolder,
  'folder.import': folder.importFile,
  'printer.connect': connectPrinter,
  'printer.assign': assignOwners,
  'printer.identify': identifyPrinter,
  'printer.report': reportMachine,
  'printer.commands': recordCommands,
  'printer.traySet': recordTraySet,
  'printer.run': recordRun,
  'printer.pastRun': recordPastRun,
  'printer.markHistory': markHistory,
  'printer.gap': enterGap,
  'printer.fileRemoved': recordFileRemoved,
  'printer.observe': observePrinters,
  'printer.restarted': recordRestart,
  'printer.fault': latchFault,
  'printer.faultsEnded': forgetFaults,
  'printer.logControl': logControl,
  'printer.startPreheat': startPreheat,
  'printer.endPreheat': endPreheat,
  'printer.consent': recordConsent,
  'printer.mapRestored': recordMapRestored,
  'printer.setPlug': savePlug,
  'printer.power': recordPower,
  'printer.wake': wakePrinter,
  'printer.energy': recordEnergy,
  'job.dispatch': dispatchJob,
  'print.advance': advanceAttempt,
  'print.release': releaseAttempt,
  'print.meter': meterPrint,
  'print.linkFile': linkFile,
  'print.photo': notePhoto,
  'print.watch': noteWatched,
  'print.alarm': raiseAlarm,
  'print.notePause': notePause,
  'print.end': endAttempt,
  'spoolman.addVendor': addVendor,
  'spoolman.updateVendor': updateVendor,
  'spoolman.deleteVendor': deleteVendor,
  'spoolman.addFilament': addFilament,
  'spoolman.updateFilament': updateFilament,
  'spoolman.deleteFilament': deleteFilament,
  'spoolman.addSpool': spoolman.addSpool,
  'spoolman.updateSpool': spoolman.updateSpool,
  'spoolman.use': useExactly,
  'spoolman.saveField': saveField,
  'spoolman.deleteField': deleteField,
  'spoolman.replaceFields': replaceFields,
  'spoolman.renameLocation': renameLocation,
  'spoolman.renameValue': renameValue,
  'spoolman.saveSetting': saveSetting,
  'clock.confirm': confirmClock,
  'user.create': createUser,
  'user.edit': editUser,
  'user.setCredentials': setCredentials,
  'user.remove': removeUser,
  'user.removeAll': removeAllUsers,
  'token.create': createToken,
  'token.revoke': revokeToken,
  'secret.set': setSecret,
  'secret.delete': deleteSecret,
  'secret.deleteAll': deleteAllSecrets,
  'store.save': saveStore,
  'store.remove': removeStore,
  'store.report': reportStore,
  'store.markWrittenBack': markWrittenBack,
  'order.sync': syncOrder,
  'detector.connect': connectDetector,
  'detector.disconnect': disconnectDetector,
  'channel.save': saveChannel,
  'channel.remove': removeChannel,
  'channel.report': reportDelivery,
  'alerts.update': updateAlerts,
} as const;

export const ALL_COMMANDS = { ...COMMANDS, ...INTERNAL_COMMANDS };

type InternalType = keyof typeof INTERNAL_COMMANDS;
/** zod infers an empty body as a record of `never`, which would exclude `type`. */
type BodyFields<B> = B extends Record<string, never> ? unknown : B;
export type InternalCommand = {
  [T in InternalType]: Readonly<{ type: T } & BodyFields<z.output<(typeof INTERNAL_COMMANDS)[T]['schema']>>>;
}[InternalType];

export const InternalCommand = z.discriminatedUnion(
  'type',
  Object.entries(INTERNAL_COMMANDS).map(([type, { schema }]) =>
    schema.extend({ type: z.literal(type) }),
  ) as never,
) as unknown as z.ZodType<InternalCommand, InternalCommand>;

export const isInternalCommand = (command: Readonly<{ type: string }>): command is InternalCommand =>
  Object.hasOwn(INTERNAL_COMMANDS, command.type);
