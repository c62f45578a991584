/** The thread that reads one model. A rejection reaches the parent as an error, with its name and code. */
import { parentPort, workerData } from 'node:worker_threads';
import { type ModelRequest, readModel } from './read.ts';

void readModel(workerData as ModelRequest).then((result) => parentPort?.postMessage(result));
