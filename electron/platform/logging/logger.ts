/** The application log: pino, written as plain text in this process. Worker transports cannot be bundled. */
import { type BaseLogger, type Level, pino } from 'pino';
import { z } from 'zod';
import { redactSecrets } from './scrub.ts';

/**
 * Pass a caught error as `log.error({ err }, 'Request failed.')`; other fields are not printed. Use `fatal` only when
 * the node stops or cannot start.
 */
export type Logger = Pick<BaseLogger, 'info' | 'warn' | 'error' | 'fatal'>;

/** `time` is ISO 8601 in UTC. `message` includes the error, if there is one. */
export type LogRecord = Readonly<{ time: string; level: Level; message: string }>;

type PinoLine = Readonly<{
  time: string;
  level: Level;
  msg: string;
  err?: { summary: string; stack?: string };
}>;

const MinimumLevel = z.enum(['info', 'warn', 'error', 'fatal']).catch('info');

/**
 * Creates a logger that calls every sink synchronously, so that a line logged just before an exit is not lost.
 * @param level the lowest level to log; `info` if it is unset or unknown
 */
export function createLogger(
  sinks: readonly ((record: LogRecord) => void)[],
  level = process.env['PRINTRAFT_LOG_LEVEL'],
): Logger {
  return pino(
    {
      level: MinimumLevel.parse(level),
      base: null,
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      serializers: {
        err: (err: unknown) => ({
          summary: String(err),
          stack: err instanceof Error ? err.stack : undefined,
        }),
      },
    },
    {
      write(json) {
        const record = toRecord(JSON.parse(json) as PinoLine);
        for (const sink of sinks) sink(record);
      },
    },
  );
}

function toRecord({ time, level, msg, err }: PinoLine): LogRecord {
  if (err === undefined) return { time, level, message: msg };
  // Warnings are expected failures and need no stack. Any error may quote the input that caused it.
  const detail = level === 'warn' ? err.summary : (err.stack ?? err.summary);
  return { time, level, message: `${msg} ${redactSecrets(detail)}` };
}

/** Formats a record as `2026-11-28T22:25:24.123Z WARN Message.` */
export const formatRecord = ({ time, level, message }: LogRecord): string =>
  `${time} ${level.toUpperCase()} ${message}`;

/** A sink for the terminal. Fatal errors look like those of any command: `printraft: Message.` */
export function writeToStderr(record: LogRecord): void {
  process.stderr.write(
    `${record.level === 'fatal' ? `printraft: ${record.message}` : formatRecord(record)}\n`,
  );
}
