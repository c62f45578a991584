import { randomBytes } from 'node:crypto';

/** Generates a random workstation ID. */
export const newNodeId = (): string => `n-${randomBytes(6).toString('hex')}`;
