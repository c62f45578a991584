import { CommandSchema, type InternalCommand, type SingleCommand } from '../commands.ts';
import { ADD_FILE, commandOf, WALKTHROUGH } from '../../sample/walkthrough.ts';

/** The walkthrough as a log, without its batches. Some of its commands are refused. */
export const WALKTHROUGH_LOG = WALKTHROUGH.flatMap((step): readonly (SingleCommand | InternalCommand)[] => {
  if ('stock' in step) return [];
  const command = 'upload' in step ? ADD_FILE : CommandSchema.parse(commandOf(step));
  return command.type === 'batch' ? [] : [command];
});
