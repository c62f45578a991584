import type { ReactNode } from 'react';
import type { Requirement } from '#shared/contract/requirements.ts';
import { useAllows } from '../store/access/auth-store.ts';

type AllowedProps = Readonly<{ needs: Requirement; children: ReactNode }>;

/** Hides controls that the current role may not use. */
export function Allowed({ needs, children }: AllowedProps) {
  return useAllows()(needs) ? children : null;
}
