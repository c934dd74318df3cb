/// Several servers at once: the processes that one file describes.
package readis.server.nodes;
