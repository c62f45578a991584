/** Decides which controls to offer. It is only a convenience: the workstation checks every request itself. */
import type { Permission } from '../domain/access/permissions.ts';
import { COMMANDS } from '../domain/commands.ts';
import type { Job } from '../domain/model.ts';
import type { Identity } from './access.ts';

/** The command that a control sends, or a permission if it sends none. */
export type Requirement = keyof typeof COMMANDS | Permission;

/** @param job the job to be changed, which needs `jobs.manage` unless it is one's own */
export type Allows = (requirement: Requirement | undefined, job?: Pick<Job, 'submittedBy'>) => boolean;

const isCommand = (requirement: Requirement): requirement is keyof typeof COMMANDS => requirement in COMMANDS;

/** Returns the check for an identity. Nothing is allowed while nobody is signed in. */
export function allowsFor(identity: Identity | null): Allows {
  return (requirement = 'shop.view', job) => {
    if (identity === null) return false;
    const has = (permission: Permission | null) => identity.permissions.some((held) => held === permission);
    if (job !== undefined && job.submittedBy !== identity.id && !has('jobs.manage')) return false;
    return has(isCommand(requirement) ? COMMANDS[requirement].permission : requirement);
  };
}
