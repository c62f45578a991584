/** What the printer sends. One odd field becomes null, and does not spoil the rest. */
import { z } from 'zod';
import { orNull, Text } from '../fields.ts';

const Decimal = z.string().regex(/^-?\d{1,15}(\.\d+)?$/);
const Numeric = z.union([z.number(), Decimal.transform(Number)]);
const Value = orNull(Numeric);
const Amount = orNull(Numeric.pipe(z.number().nonnegative()));
const Index = Numeric.pipe(z.int().nonnegative());
const listOf = <T>(item: z.ZodType<T>) =>
  z.array(orNull(item)).transform((items) => items.filter((parsed) => parsed !== null));

/** The status has a bare name, and the history a path. */
const FileName = orNull(z.string().transform((path) => Text.parse(path.split('/').at(-1))));

/** `TotalExtrusion`, which the firmware spells in hexadecimal. Only some versions have it. */
export const EXTRUSION = '54 6F 74 61 6C 45 78 74 72 75 73 69 6F 6E 00';
const UNKNOWN_ACTIVITY = -1;

const PrintInfo = z.object({
  Status: Value,
  Filename: FileName,
  TaskId: Text,
  Progress: Amount,
  CurrentLayer: Amount,
  TotalLayer: Amount,
  /** The elapsed and total print time, in seconds. */
  CurrentTicks: Amount,
  TotalTicks: Amount,
  PrintSpeedPct: Amount,
  ErrorNumber: Value,
  TotalExtrusion: Amount,
  [EXTRUSION]: Amount,
});

export const Status = z.object({
  /** Everything that the machine is doing, as opposed to the stage of its print. */
  CurrentStatus: z
    .union([z.array(Numeric), Numeric.transform((code) => [code])])
    .default([])
    .catch([UNKNOWN_ACTIVITY]),
  PrintInfo: PrintInfo.catch(() => PrintInfo.parse({})),
  TempOfNozzle: Value,
  TempTargetNozzle: Value,
  TempOfHotbed: Value,
  TempTargetHotbed: Value,
  TempOfBox: Value,
  PlatFormType: Value,
  /** 1 with a Canvas. Firmware that has never heard of one leaves it out. */
  AmsConnectStatus: Value,
});
export type Status = z.output<typeof Status>;

const Attributes = z.object({
  MainboardID: Text,
  Name: Text,
  MachineName: Text,
  FirmwareVersion: Text,
  CameraStatus: Value,
  /** The free storage, in bytes. */
  RemainingMemory: Amount,
});

const Content = z.object({ MainboardID: Text, Status: orNull(Status), Attributes: orNull(Attributes) });
const Reply = z.looseObject({ Ack: Value, ErrorCode: Value });
const Body = Content.extend({ RequestID: Text, TimeStamp: Amount, Data: orNull(Reply) });

/** A status or the attributes may be at the top, or inside `Data`. */
export const Frame = Content.extend({ Topic: Text, Data: orNull(Body) }).transform(
  ({ Topic, Data, ...top }) => ({
    id: top.MainboardID ?? Data?.MainboardID ?? top.Attributes?.MainboardID ?? null,
    status: top.Status ?? Data?.Status ?? null,
    attributes: top.Attributes ?? Data?.Attributes ?? null,
    requestId: Data?.RequestID ?? null,
    reply: Data?.Data ?? Reply.parse({}),
    /** Epoch seconds on the printer's clock. */
    time: Data?.TimeStamp ?? null,
    error: Topic?.startsWith('sdcp/error') ? (Data?.Data?.ErrorCode ?? null) : null,
  }),
);
export type Frame = z.output<typeof Frame>;

export const TaskIds = z.object({ HistoryData: listOf(z.string().min(1).max(64)).catch([]) });

const Task = z.object({
  TaskId: Text,
  TaskName: FileName,
  TaskStatus: Value,
  BeginTime: Amount,
  EndTime: Amount,
  ErrorStatusReason: Value,
});
export type Task = z.output<typeof Task>;
export const Tasks = z.object({ HistoryDetailList: listOf(Task).catch([]) });

const CanvasTray = z.object({ tray_id: Index, filament_type: Text, filament_color: Text, status: Value });
export const Canvas = z.object({
  active_canvas_id: Value,
  active_tray_id: Value,
  canvas_list: listOf(z.object({ canvas_id: Index, connected: Value, tray_list: listOf(CanvasTray) })),
});
export type Canvas = z.output<typeof Canvas>;

export const UploadAnswer = z.object({
  code: z.string(),
  messages: listOf(z.object({ message: Numeric })).catch([]),
});
