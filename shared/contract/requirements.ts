/** Decides which controls to offer. It is only a convenience: the workstation checks every request itself. */
import type { Permission } from '../domain/access/permissions.ts';
import { COMMANDS } from '../domain/commands.ts';
import type { Identity } from './access.ts';

/** The command that a control sends, or a permission if it sends none. */
export type Requirement = keyof typeof COMMANDS | Permission;

export type Allows = (requirement: Requirement | undefined) => boolean;

const isCommand = (requirement: Requirement): requirement is keyof typeof COMMANDS => requirement in COMMANDS;

/** Returns the check for an identity. Nothing is allowed while nobody is signed in. */
export function allowsFor(identity: Identity | null): Allows {
  return (requirement = 'own.view') => {
    if (identity === null) return false;
    const needed = isCommand(requirement) ? COMMANDS[requirement].permission : requirement;
    return identity.permissions.some((held) => held === needed);
  };
}
