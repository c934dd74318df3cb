/// Keeps the Java heap from filling: the limit for data, what to give up when the heap is full, and when to collect garbage.
package readis.server.heap;
