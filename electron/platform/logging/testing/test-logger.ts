import { createLogger, type Logger } from '../logger.ts';

/** A logger that appends its messages to the array. */
export const testLogger = (messages: string[] = []): Logger =>
  createLogger([({ message }) => void messages.push(message)], 'info');
