import type { InternalCommand } from '../commands.ts';

/** The command that connects a failure detector that needs no token. */
export const connectDetector = (url = 'http://printguard.local:8000'): InternalCommand => ({
  type: 'detector.connect',
  url,
  secret: null,
});
