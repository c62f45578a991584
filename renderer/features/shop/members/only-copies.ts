import type { Member } from '#shared/contract/health.ts';
import type { Shop } from '#shared/domain/model.ts';

/** Counts the library files that the shop would lose together with the workstation `id`. */
export function countOnlyCopies(
  files: Shop['files'],
  members: readonly Pick<Member, 'id'>[],
  id: string,
): number {
  const others = members.filter((member) => member.id !== id);
  return [...files.values()].filter(
    ({ holders }) => holders.includes(id) && !others.some((other) => holders.includes(other.id)),
  ).length;
}
