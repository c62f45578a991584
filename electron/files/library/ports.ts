import type { Author } from '#shared/domain/access/permissions.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { State } from '#shared/domain/model.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import type { Channel } from '../../cluster/transport/channel.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { BlobStore } from './blob-store.ts';

export type LibraryPorts = Readonly<{
  /** This workstation's id. */
  self: string;
  store: BlobStore;
  channel: Channel;
  shop: () => State;
  /** Like `Workstation.execute`. Once it resolves, no earlier command with an unknown outcome can still be applied. */
  submit: (command: InternalCommand, author?: Author) => Promise<CommandResult>;
  /** See `Workstation.barrier`. */
  barrier: () => Promise<void>;
  /** Called when the store may no longer match the `files` table. */
  onStoreChanged: () => void;
  log: Logger;
}>;
