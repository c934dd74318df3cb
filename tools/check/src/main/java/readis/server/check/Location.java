package readis.server.check;

/// The formulas of the geospatial stages, written as those stages state them.
record Location(double longitude, double latitude) {

    static final double MAX_LONGITUDE = 180;
    static final double MAX_LATITUDE = 85.05112878;

    private static final int BITS = 26;
    private static final double EARTH_RADIUS_METRES = 6372797.560856;

    long geohash() {
        long hash = 0;
        for (int bit = 0; bit < BITS; bit++) {
            hash |= (cell(latitude, MAX_LATITUDE) >> bit & 1) << 2 * bit;
            hash |= (cell(longitude, MAX_LONGITUDE) >> bit & 1) << 2 * bit + 1;
        }
        return hash;
    }

    private static long cell(double degrees, double limit) {
        return (long) ((degrees + limit) / (2 * limit) * (1 << BITS));
    }

    double metresTo(Location other) {
        double cosines = Math.cos(Math.toRadians(latitude)) * Math.cos(Math.toRadians(other.latitude));
        double angle = haversine(latitude - other.latitude) + cosines * haversine(longitude - other.longitude);
        return 2 * EARTH_RADIUS_METRES * Math.asin(Math.sqrt(angle));
    }

    private static double haversine(double degrees) {
        return Math.pow(Math.sin(Math.toRadians(degrees) / 2), 2);
    }
}
