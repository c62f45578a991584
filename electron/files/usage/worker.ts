/** The thread that computes one profile and posts its stored form. A rejection reaches the parent as an error. */
import { parentPort, workerData } from 'node:worker_threads';
import { type ProfileRequest, readProfile } from './read.ts';
import { encodeProfile } from './stored.ts';

void readProfile(workerData as ProfileRequest).then((profile) =>
  parentPort?.postMessage(encodeProfile(profile)),
);
