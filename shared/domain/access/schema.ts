/** People, API tokens and their credentials. */
import { z } from 'zod';
import { input, managed, type RecordOf } from '../fields.ts';
import { Count } from '../quantities.ts';
import { Id, requiredLine } from '../text.ts';

/** From most to least privileged. */
export const ROLES = ['admin', 'operator', 'submitter', 'viewer'] as const;
export const Role = z.enum(ROLES);
export type Role = z.infer<typeof Role>;

/**
 * The APIs that PrintRaft imitates for other programs. A token with one of these scopes can use only that
 * API.
 */
export const INTEGRATIONS = ['slicer', 'spoolman'] as const;
export type Integration = (typeof INTEGRATIONS)[number];

export const Scope = z.enum([...ROLES, ...INTEGRATIONS]);
export type Scope = z.infer<typeof Scope>;

export const isIntegration = (scope: Scope): scope is Integration =>
  INTEGRATIONS.some((integration) => integration === scope);

export const userFields = {
  id: managed(z.string()),
  name: input(requiredLine(80), { description: 'Also the sign-in name. Unique, ignoring case.' }),
  role: input(Role),
  hasPassword: managed(z.boolean().default(false)),
  hasPin: managed(z.boolean().default(false)),
  passwordVersion: managed(Count.default(0), { description: 'Increases whenever the password changes.' }),
  createdAt: managed(z.number(), { unit: 'epochMs' }),
};
export type User = RecordOf<typeof userFields>;

export const tokenFields = {
  id: managed(z.string()),
  name: input(requiredLine(80)),
  scope: input(Scope, { description: 'The role that the token acts in, or the only API that it opens.' }),
  printer: managed(z.string().nullable().default(null), {
    description: 'The printer whose filament use a Spoolman token reports.',
  }),
  createdAt: managed(z.number(), { unit: 'epochMs' }),
  createdBy: managed(z.string(), { description: "The creator's name. Empty for the owner." }),
  person: managed(z.string().nullable().default(null), {
    description:
      'The person who created the token, directly or with another token. Removing that person revokes it.',
  }),
};
export type Token = RecordOf<typeof tokenFields>;

/** What a removed person or a revoked token was called, under the id that their jobs and orders still have. */
export const formerNameFields = { id: managed(z.string()), name: managed(z.string()) };

/**
 * The hash of a password, PIN or token. The workstation that received the plaintext computes it, and the
 * state machine only stores it.
 */
export const Hash = z.string().regex(/^[\x21-\x7e]{1,512}$/);

export const credentialFields = {
  /** The id of a user or a token. */
  id: managed(Id),
  passwordHash: managed(Hash.nullable().default(null)),
  pinHash: managed(Hash.nullable().default(null)),
  tokenHash: managed(Hash.nullable().default(null)),
};
