import { z } from 'zod';

// The page's content security policy forbids eval, which zod would try when it builds its first schema.
z.config({ jitless: true });
