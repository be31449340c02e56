/** The hardware at which requests queue. A link belongs to a host, and an uplink to a rack. */
export const RESOURCES = ['cpu', 'disk', 'link', 'uplink'] as const;
export type Resource = (typeof RESOURCES)[number];

export const ROLES = ['client', 'gateway', 'metadata', 'data'] as const;
export type Role = (typeof ROLES)[number];

/** The field of `cluster` that describes the nodes of each role. */
export const GROUPS = { client: 'clients', gateway: 'gateways', metadata: 'metadata', data: 'data' } as const;

/** One resource of all nodes of a role, such as the gateways' links. The role is null if several roles share it. */
export type ResourcePool = { resource: Resource; role: Role | null };

/** The hardware beside the disks that a scenario leaves to evenkeel. Each field is absent if the user gave it. */
export type DefaultHardware = {
  counts: { [role in Role]?: number };
  cores: { [role in Role]?: number };
  linkBytesPerS?: number | undefined;
};

/** Whether a pool is the data nodes' own hardware, which most questions are about. */
export function isDataHardware({ resource, role }: ResourcePool): boolean {
  return role === 'data' && resource !== 'link';
}

/** The setting that gives each owner more of a pool's resource. */
export function settingOf({ resource, role }: ResourcePool): string {
  const group = `cluster.${GROUPS[role ?? 'data']}`;
  return {
    cpu: `${group}.cpu.cores`,
    disk: `${group}.disk.bandwidthPerS`,
    link: 'cluster.network.bandwidthPerS',
    uplink: 'cluster.network.rackUplinkPerS',
  }[resource];
}
