/** The thread that reads one workbook or text file. */
import { parentPort, workerData } from 'node:worker_threads';
import { readText } from './text.ts';
import { readWorkbook } from './workbook.ts';

export type ReadRequest = Readonly<{ as: 'text' | 'workbook'; bytes: Uint8Array; sheet?: string }>;

const { as, bytes, sheet } = workerData as ReadRequest;
if (as === 'text') parentPort?.postMessage(readText(bytes));
else void readWorkbook(bytes, sheet).then((result) => parentPort?.postMessage(result));
