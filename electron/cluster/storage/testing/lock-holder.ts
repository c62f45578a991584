/** Prints `ready`, waits for a line, tries to take the lock, prints the result and keeps running. */
import { createInterface } from 'node:readline';
import { errorMessage } from '#shared/contract/error-message.ts';
import { lockDirectory } from '../lock.ts';

const directory = process.argv[2] ?? '.';
console.log('ready');
createInterface({ input: process.stdin }).on('line', () => {
  lockDirectory(directory).then(
    () => console.log('locked'),
    (error: unknown) => console.log(errorMessage(error)),
  );
});
