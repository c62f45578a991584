import type { ReactNode } from 'react';
import type { Requirement } from '#shared/contract/requirements.ts';
import type { Job } from '#shared/domain/model.ts';
import { useAllows } from '../store/access/auth-store.ts';

type AllowedProps = Readonly<{
  needs: Requirement;
  /** The job that the command changes, if submitters may send it for their own. */
  job?: Job;
  children: ReactNode;
}>;

/** Hides controls that the current role may not use. */
export function Allowed({ needs, job, children }: AllowedProps) {
  return useAllows()(needs, job) ? children : null;
}
