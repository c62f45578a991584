/**
 * Response schemas for `/api/v1` and the welcome server endpoints, used for both API documentation and
 * client-side parsing.
 */
import { z } from 'zod';
import { JOB_STATUSES } from '../domain/model.ts';

export const Success = z.object({ success: z.literal(true) });
export const RefusalResponse = z.object({ success: z.literal(false), error: z.string() });

export const PrinterRow = z.object({
  id: z.string(),
  company: z.string(),
  model: z.string(),
  status: z.literal('Available'),
});
export type PrinterRow = z.infer<typeof PrinterRow>;

/** A spool; weights in grams. */
export const FilamentRow = z.object({
  id: z.string(),
  type: z.string(),
  color: z.string(),
  total_weight: z.number(),
  remaining_weight: z.number(),
});
export type FilamentRow = z.infer<typeof FilamentRow>;

export const JobRow = z.object({
  id: z.string(),
  printer_id: z.string(),
  filament_id: z.string(),
  filepath: z.string(),
  print_weight_in_grams: z.number(),
  status: z.enum(JOB_STATUSES),
  created_at: z.number().meta({ description: 'Epoch seconds.' }),
  completed_at: z.number().optional().meta({ description: 'Epoch seconds; only when Done or Cancelled.' }),
});
export type JobRow = z.infer<typeof JobRow>;

export const PrinterList = z.array(PrinterRow);
export const FilamentList = z.array(FilamentRow);
export const JobList = z.array(JobRow);

const Address = z.object({ host: z.string(), port: z.number() });
const Leader = Address.extend({ node_id: z.string() });
const Peer = Address.extend({ status: z.enum(['alive', 'dead']) });
export type Leader = z.infer<typeof Leader>;
export type Peer = z.infer<typeof Peer>;

export const NodeStatusResponse = Success.extend({ leader: Leader.nullable(), peers: z.array(Peer) });
export type NodeStatusResponse = z.infer<typeof NodeStatusResponse>;
export const PeersResponse = Success.extend({ peers: z.array(Peer) });
export type PeersResponse = z.infer<typeof PeersResponse>;
export const LeaderResponse = Success.extend({ leader: Leader });
export type LeaderResponse = z.infer<typeof LeaderResponse>;
